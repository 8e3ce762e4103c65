using System.Globalization;
using System.Text.Json;
using Dapper;
using Ecom.Contracts.Customers;
using Ecom.Messaging;
using Ecom.Testing;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Withdrawals take effect, in the export and in the messages that other services receive.</summary>
public sealed class ConsentTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    private const string Grant = "'traits':{'consents':[{'purpose':'marketing','granted':true}]}";
    private const string Withdrawal = "'traits':{'consents':[{'purpose':'marketing','granted':false}]}";
    private const string Banner = "'context':{'consent':{'categoryPreferences':{'Marketing':false}}}";

    private readonly string _customer = Guid.NewGuid().ToString();

    [Theory]
    [InlineData(60, "s")]
    [InlineData(60, "O")]
    [InlineData(-300, "s")]
    [InlineData(0, "yyyy-MM-dd")]
    [InlineData(0, "yyyyMMdd")]
    [InlineData(0, "yyyy-MM-ddTHH:mmZ")]
    [InlineData(0, "u")]
    [InlineData(0, "R")]
    [InlineData(0, "1970-01-01T00:00Z")]
    public async Task A_withdrawal_counts_however_its_time_is_written(int minutes, string format)
    {
        await SendAsync(Grant);
        await SendAsync(Dated(false, minutes, format));
        await AssertGrantedAsync(false);

        await SendAsync(Grant);
        await AssertGrantedAsync(true);
    }

    [Theory]
    [InlineData("identify", "'traits':{'consents':{'marketing':false}}")]
    [InlineData("identify", "'traits':{'consents':{'marketing':null}}")]
    [InlineData("identify", "'traits':{'consent':{'Marketing':'no'}}")]
    [InlineData("identify", "'traits':{'consents':{'marketing':{'granted':false,'at':123456789}}}")]
    [InlineData("identify", "'traits':{'consents':{'purpose':'marketing','granted':0}}")]
    [InlineData("identify", "'traits':{'consents':[{'marketing':false}]}")]
    [InlineData("identify", "'consent':{'marketing':false}")]
    [InlineData("identify", "'traits':{'city':'Cork'},'context':{" + Withdrawal + "}")]
    [InlineData("identify", "'timestamp':'2020-01-01T10:00:00Z'," + Withdrawal)]
    [InlineData("identify", "'timestamp':'2999-01-01T10:00:00Z'," + Withdrawal)]
    [InlineData("identify", "'timestamp':'soon'," + Withdrawal)]
    [InlineData("identify", Banner)]
    [InlineData("identify", "'context':{'consent':{'marketing':false}}")]
    [InlineData("track", "'event':'Segment Consent Preference Updated'," + Banner)]
    [InlineData("track", "'event':'Order Completed'," + Banner)]
    [InlineData("page", "'context':{'consentManagement':{'deniedConsentIds':['marketing']}}")]
    [InlineData("page", "'context':{" + Withdrawal + "}")]
    public async Task A_withdrawal_counts_in_any_form_and_in_a_rejected_event(string type, string fields)
    {
        await SendAsync(Grant);
        await SendAsync(fields, type);
        await AssertGrantedAsync(false);
    }

    [Fact]
    public async Task A_withdrawal_counts_among_too_many_consents()
    {
        await SendAsync(Grant);
        var others = string.Concat(Enumerable.Range(0, 60).Select(i => $"{{'purpose':'p{i}','granted':true}},"));
        await SendAsync(Withdrawal.Replace("[", $"[{others}", StringComparison.Ordinal));
        await AssertGrantedAsync(false);
    }

    [Theory]
    [InlineData(60, "O")]
    [InlineData(0, "s")]
    [InlineData(0, "R")]
    public async Task A_grant_with_a_doubtful_time_loses_to_a_withdrawal_in_either_order(int minutes, string format)
    {
        await SendAsync(Dated(true, minutes, format));
        await AssertGrantedAsync(true);
        await SendAsync(Dated(false, -30));
        await AssertGrantedAsync(false);
        await SendAsync(Dated(true, minutes + 1, format));
        await AssertGrantedAsync(false);
    }

    [Fact]
    public async Task A_grant_survives_a_withdrawal_that_is_certainly_older()
    {
        var withdrawal = $"'messageId':'{_customer}',{Withdrawal}";
        await SendAsync(withdrawal);
        await SendAsync(Grant);

        await SendAsync(withdrawal);
        await SendAsync(Dated(false, -60));
        await SendAsync("'timestamp':'2020-01-01T10:00:00Z','context':{'backfill':true}," + Withdrawal);

        await AssertGrantedAsync(true);
    }

    [Fact]
    public async Task A_banner_withdraws_once_and_grants_nothing()
    {
        await SendAsync(Banner, "page");
        await SendAsync(Banner, "page");
        await SendAsync(Banner.Replace("false", "true", StringComparison.Ordinal));
        await SendAsync(Grant, "page");

        Assert.False(Assert.Single(await ReadPublishedAsync(ingestion.Database, _customer)).Granted);
    }

    [Fact]
    public async Task Nothing_is_stored_for_an_erased_customer()
    {
        await SendAsync(Grant);
        await ingestion.SendAsync($"/v1/customers/{_customer}/erase", "{}", "admin");
        await SendAsync(Withdrawal);

        Assert.Empty(await ReadPublishedAsync(ingestion.Database, _customer));
        Assert.DoesNotContain(_customer, await ingestion.ColumnAsync("select customer_id from consents"));
    }

    [Fact]
    public async Task The_source_is_stored_and_unknown_fields_are_reported()
    {
        var reply = await SendAsync(
            "'traits':{'consents':[{'purpose':'marketing','granted':true,'source':'checkout','form':7}]}");

        Assert.Equal("checkout", (await ExportAsync()).GetProperty("source").GetString());
        Assert.Contains("$.traits.consents[0].form", reply.Body.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_upgrade_restores_lost_withdrawals_and_publishes_objections_again()
    {
        var database = await ingestion.CreateDatabaseAsync();
        await using (var before = await ingestion.StartOnAsync(database))
        {
            var lost = "'messageId':'lost-ID'," + Dated(false, -60);
            (string Id, string Fields)[] history =
            [
                ("ann", Grant), ("ann", lost), ("bob", lost), ("bob", Grant),
                ("cy", Withdrawal.Replace("marketing", "profiling", StringComparison.Ordinal)),
            ];
            foreach (var (id, fields) in history)
            {
                await IngestionFixture.SendAsync(
                    before, "/v1/identify", Event(id, fields.Replace("ID", id, StringComparison.Ordinal)));
            }
        }

        await using var source = NpgsqlDataSource.Create(database.ConnectionString);
        await using var connection = await source.OpenConnectionAsync();
        await connection.ExecuteAsync("""
            update events set body = jsonb_set(body::jsonb, '{consents,0,at}', '"0001-01-01T00:00:00+00:00"')
            where message_id like 'lost-%';
            alter table consents drop if exists source, drop if exists earliest_at, drop if exists unpublished;
            insert into consents values ('dee', 'marketing', false, '-infinity');
            delete from schema_migrations where scriptname like '%_consents.sql';
            delete from leases;
            """);

        await using var after = await ingestion.StartOnAsync(database);

        await Eventually.ReadAsync(() => ReadPublishedAsync(source, "cy"), consents => consents.Length == 2);
        Assert.False((await ReadPublishedAsync(source, "ann"))[0].Granted);
        Assert.True((await ReadPublishedAsync(source, "bob"))[0].Granted);
        Assert.NotEqual(default, Assert.Single(await ReadPublishedAsync(source, "dee")).At);
        Assert.Equal(["bob"], await connection.QueryAsync<string>("select customer_id from consents where granted"));
    }

    [Fact]
    public async Task An_upgrade_restores_withdrawals_that_a_copied_state_has_ended()
    {
        var database = await ingestion.CreateDatabaseAsync();
        await using var source = NpgsqlDataSource.Create(database.ConnectionString);
        await using var connection = await source.OpenConnectionAsync();
        await using (var before = await ingestion.StartOnAsync(database))
        {
            // Earlier releases logged a copy like any grant without a time of its own.
            const string Copy = "'messageId':'shopify-ID-0123456789abcdef',"
                + "'traits':{'consents':[{'purpose':'marketing','granted':true,'source':'shopify'}]}";
            var left = Dated(false, -60);
            (string Id, string Fields)[] history =
            [
                ("ann", left), ("ann", Copy), ("bob", left), ("bob", Dated(true, -30)), ("bob", Copy),
                ("cy", Copy), ("dee", left), ("dee", Grant),
                ("eve", left), ("eve", Dated(true, -30).Replace("}]", ",'source':'brevo'}]", StringComparison.Ordinal)),
            ];
            foreach (var (id, fields) in history)
            {
                await IngestionFixture.SendAsync(
                    before, "/v1/identify", Event(id, fields.Replace("ID", id, StringComparison.Ordinal)));
            }
        }

        await connection.ExecuteAsync("""
            update events set client = 'destinations' where customer_id = 'eve';
            delete from schema_migrations where scriptname like '%_copied_grants.sql';
            delete from leases;
            """);

        await using var after = await ingestion.StartOnAsync(database);

        Assert.Equal(["bob", "cy", "dee"], await ListGrantedAsync());
        await Eventually.ReadAsync(() => ReadPublishedAsync(source, "ann"), consents => !consents[0].Granted);
        await IngestionFixture.SendAsync(after, "/v1/identify", Event("bob", Dated(false, -45)));
        await IngestionFixture.SendAsync(after, "/v1/identify", Event("cy", Dated(false, -45)));
        Assert.Equal(["bob", "dee"], await ListGrantedAsync());

        Task<IEnumerable<string>> ListGrantedAsync() =>
            connection.QueryAsync<string>("select customer_id from consents where granted order by 1");
    }

    private static string Dated(bool granted, int minutes, string format = "O")
    {
        var at = DateTimeOffset.UtcNow.AddMinutes(minutes).ToString(format, CultureInfo.InvariantCulture);
        return (granted ? Grant : Withdrawal).Replace("}]", $",'at':'{at}'}}]", StringComparison.Ordinal);
    }

    private static string Event(string customer, string fields) =>
        $"{{'userId':'{customer}',{fields}}}".Replace('\'', '"');

    // Sorted by the consumers' precedence, so the effective consent comes first.
    private static async Task<Consent[]> ReadPublishedAsync(NpgsqlDataSource database, string customer)
    {
        await using var connection = await database.OpenConnectionAsync();
        var bodies = await connection.QueryAsync<string>(
            "select body from events where kind = 'CustomerIdentified' and customer_id = @customer", new { customer });
        return [.. bodies.SelectMany(body => Outbox.Deserialize<CustomerIdentified>(body).Consents)
            .OrderByDescending(consent => consent.At).ThenBy(consent => consent.Granted)];
    }

    private Task<Reply> SendAsync(string fields, string type = "identify") =>
        ingestion.SendAsync($"/v1/{type}", Event(_customer, fields));

    private async Task<JsonElement> ExportAsync() => Assert.Single(
        (await ingestion.GetAsync($"/v1/customers/{_customer}/export", "admin"))
        .GetProperty("consents").EnumerateArray());

    private async Task AssertGrantedAsync(bool expected)
    {
        Assert.Equal(expected, (await ExportAsync()).GetProperty("granted").GetBoolean());
        Assert.Equal(expected, (await ReadPublishedAsync(ingestion.Database, _customer))[0].Granted);
    }
}
