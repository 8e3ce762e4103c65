using System.Net;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Profiles;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Follows campaigns from their creation to the final result.</summary>
public sealed class CampaignLifecycleTests(Backends backends) : ProfilingFixture(backends)
{
    // With this many, neither half has fewer than 35 customers in a billion runs.
    private static readonly string[] _customers = [.. Enumerable.Range(0, 150).Select(number => $"c{number}")];

    private readonly SetClock _clock = new(Now);

    protected override TimeProvider Clock => _clock;

    [Fact]
    public async Task The_groups_of_the_send_date_are_measured_whatever_happens_to_them_later()
    {
        await ConsentAsync([.. _customers[..120], "early"]);
        var audience = await SaveAudienceAsync(controlShare: 0);
        var path = await CreateAsync(audience, Now.AddDays(1));
        await ConsentAsync(_customers[120..]);
        await PublishAsync(Order("early", "early", Now));
        await DrainAsync();
        var members = await ListAsync(path);
        var control = _customers.Except(members).ToArray();
        Assert.DoesNotContain("early", members);
        Assert.Equal(members, await ListAsync($"/v1/audiences/{audience}"));
        Assert.Equal(control.Length, (int?)(await GetAsync($"/v1/audiences/{audience}"))["heldOut"]);
        Assert.Equal(
            members.Intersect(_customers[120..]).Order(),
            Moves.OfType<CustomerEnteredAudience>().Select(one => one.CustomerId).Order());
        var derived = $"/v1/audiences/{await SaveAudienceAsync(controlShare: 0, $"in_audience(\"{audience}\")")}";
        Assert.Equal(members, await ListAsync(derived));
        await SendAsync($"{derived}/retire", null);

        // The service misses the send date, and the buyers leave the audience.
        await RestartServiceAsync(() => _clock.Now = Now.AddDays(2));
        await Task.WhenAll(members[..30].Append(control[0]).Select(id => PublishAsync(Order(id, id, _clock.Now, 20))));
        await PublishAsync(Order("before", control[1], Now, 900));
        await PublishAsync(Order("after", control[2], Now.AddDays(8), 900));
        await PublishAsync(Cancellation(members[29], members[29], _clock.Now));
        await ConsentAsync(["late"]);
        await ConsentAsync([members[0]], granted: false);
        await ConsentAsync([members[1]], granted: false, "profiling");
        Assert.Equal(members[2..], await ListAsync(path));
        var running = (await GetAsync(path))["result"]!;
        Assert.Equal((29, null, null), ((int)running["members"]!["buyers"]!, running["verdict"], running["sales"]));
        Assert.True((bool)(await GetAsync($"/v1/customers/{control[0]}/export"))["campaigns"]![0]!["isControl"]!);

        await PublishAsync(Erased(members[2], _clock.Now));
        await PublishAsync(Identified("renamed", null, _clock.Now) with { MergedId = members[3] });
        await PublishAsync(Identified(control[3], null, _clock.Now) with { MergedId = members[31] });
        await SettleAsync();
        Assert.Equal(0, await CountAsync($"campaign_members where customer_id in ('{members[1]}', '{members[2]}')"));
        _clock.Now = Now.AddDays(9);
        Assert.Equal("gain", (string?)(await GetAsync(path))["result"]!["verdict"]);
        Assert.Contains(control[4], await ListAsync($"/v1/audiences/{audience}"));
        await SendAsync($"{path}/cancel", null, HttpStatusCode.Conflict);

        await SendAsync($"/v1/audiences/{audience}/retire", null);
        await PublishAsync(Refund("r", members[4], members[4], _clock.Now, pounds: 5));
        await PublishAsync(Order("delayed", members[30], Now.AddDays(7), 10));
        await ConsumedAsync();
        _clock.Now = Now.AddDays(38);
        await Eventually.BeTrueAsync(async () => await CountAsync("campaign_members") == 0);
        using var client = Service.CreateClient("read");
        var result = (await new Ecom.Client.CustomerClient(client).GetCampaignsAsync().SingleAsync()).Result!;
        var ratio = (members.Length - 1.0) / control.Length;
        Assert.Equal(30 - ratio, result.Buyers!.Total.Value, 0.051);
        Assert.Equal(58_500 - (2_000 * ratio), result.Sales!.Total.Value, 0.51);
        Assert.Empty((await GetAsync("/v1/audiences/uplift")).AsArray());
    }

    [Fact]
    public async Task Campaigns_draw_their_own_groups_and_can_be_exported_moved_and_cancelled()
    {
        await ConsentAsync([.. _customers.Select(id => $"={id};x")]);
        var audienceId = await SaveAudienceAsync(controlShare: 0.1);
        var audience = $"/v1/audiences/{audienceId}";
        var first = await CreateAsync(audienceId, Now.AddDays(1));
        var second = await CreateAsync(audienceId, Now.AddDays(1));
        var (one, other) = (await ListAsync(first), await ListAsync(second));
        Assert.NotEqual(one, other);
        Assert.Equal(one.Intersect(other), await ListAsync(audience));
        var eligible = await CountAsync("audience_members where not is_control");
        Assert.Equal(2 * eligible, await CountAsync("campaign_members"));
        var mailing = new { audienceId = first[^36..], after = "", limit = 500, purpose = "marketing" };
        var recipients = await SendAsync("/v1/recipients", mailing);
        Assert.Equal(one, recipients.AsArray().Select(recipient => (string)recipient!["customerId"]!));
        await CheckFileAndSizeAsync(first, audienceId, one);

        var misspelt = new { name = "Later", audienceId, sendDate = Now.AddDays(1) };
        Assert.Contains("sendDate", $"{await SendAsync("/v1/campaigns", misspelt, HttpStatusCode.BadRequest)}");
        var wrong = new { audienceId = Guid.Empty, sendAt = Now.AddHours(-1), windowDays = 0, controlShare = 0 };
        Assert.Equal(
            ["audienceId", "controlShare", "name", "sendAt", "windowDays"],
            (await SendAsync("/v1/campaigns", wrong, HttpStatusCode.BadRequest))["errors"]!.AsObject()
                .Select(error => error.Key).Order());

        using var client = Service.CreateClient("admin");
        var sendNow = new { name = "Now", audienceId, controlShare = 0.5 };
        Assert.Equal(HttpStatusCode.OK, (await client.PutAsJsonAsync(first, sendNow)).StatusCode);
        Assert.Equal(HttpStatusCode.Conflict, (await client.PutAsJsonAsync(first, sendNow)).StatusCode);
        await Task.WhenAll(one[..25].Select(id => PublishAsync(Order(id, id, Now))));
        await SendAsync($"{audience}/retire", null);
        await SettleAsync();
        Assert.Equal("cancelled", (string?)(await GetAsync(second))["status"]);
        Assert.Equal(one, await ListAsync(first));

        _clock.Now = Now.AddHours(1);
        Assert.Null((await SendAsync($"{first}/cancel", null))["result"]!["verdict"]);
        Assert.Equal(0, await CountAsync("list_members"));
        var earned = (await GetAsync("/v1/audiences/uplift?campaigns=true")).AsArray();
        Assert.Equal([null, 25_000], earned.Select(item => (long?)item!["amount"]));
        var audit = (await GetAsync($"/v1/audit?subject=campaign:{first[^36..]}")).AsArray();
        Assert.Equal(
            ["CancelCampaign", "CreateCampaign", "EditCampaign", "ExportCampaign"],
            audit.Select(record => $"{record!["action"]}").Order());
        var page = await GetAsync($"/v1/campaigns?limit=1&audienceId={audienceId}");
        Assert.Single((await GetAsync($"/v1/campaigns?cursor={page["next"]}"))["items"]!.AsArray());
    }

    private async Task CheckFileAndSizeAsync(string campaign, Guid audienceId, string[] members)
    {
        await DrainAsync();
        await using var database = new NpgsqlConnection(Database);
        await database.ExecuteAsync("""
            delete from profiling.predictions;
            insert into profiling.predictions (customer_id, buys_30_days, buys_90_days, expected_spend, made_at)
            select customer_id, 0.36, 0.5, 1250, now() from profiling.profiles
            """);
        using var client = Service.CreateClient("admin");
        var lines = (await client.GetStringAsync($"{campaign}/export")).TrimEnd().Split("\r\n");
        Assert.Equal(members.Select(id => $"\"'{id}\""), lines[1..].Select(line => line.Split(',')[0]));
        Assert.Contains(",0.36,0.5,,12.5,", lines[1], StringComparison.Ordinal);
        var released = await client.GetStringAsync($"/v1/audiences/{audienceId}/export");
        Assert.Contains("lastSeenAt\r\n", released, StringComparison.Ordinal);

        var check = await SendAsync("/v1/campaigns/preview", new { audienceId, windowDays = 15 });
        Assert.Equal((0.2, false), ((double)check["buyerRate"]!, (bool)check["isLargeEnough"]!));
        Assert.Null(check["minDetectableLift"]);
    }

    private async Task ConsentAsync(string[] customers, bool granted = true, string purpose = "marketing")
    {
        await Task.WhenAll(customers.Select(id => PublishAsync(Identified(id, "FR", _clock.Now) with
        {
            Consents = [new Consent { Purpose = purpose, Granted = granted, At = _clock.Now }],
        })));
        await (granted ? SettleAsync() : ConsumedAsync());
    }

    private async Task<Guid> SaveAudienceAsync(double controlShare, string condition = "orders == 0")
    {
        var request = new { name = $"List {condition.Length}", purpose = "marketing", condition, controlShare };
        var saved = await SendAsync("/v1/audiences", request, HttpStatusCode.Created);
        await SettleAsync();
        Assert.Equal(0, await CountAsync("lists where not is_ready"));
        return (Guid)saved["audience"]!["audienceId"]!;
    }

    private async Task<string> CreateAsync(Guid audienceId, DateTimeOffset sendAt)
    {
        using var client = Service.CreateClient("admin");
        var saved = await new Ecom.Client.CustomerClient(client).CreateCampaignAsync(new()
        {
            Name = "Offer",
            AudienceId = audienceId,
            SendAt = sendAt.UtcDateTime,
            WindowDays = 7,
            ControlShare = 0.5,
        });
        await SettleAsync();
        Assert.Equal(0, await CountAsync("lists where not is_ready"));
        return $"/v1/campaigns/{saved.CampaignId}";
    }

    private async Task<string[]> ListAsync(string path) =>
        [.. (await GetAsync($"{path}/members?limit=999"))["items"]!.AsArray().Select(one => $"{one!["customerId"]}")];

    private async Task<JsonNode> GetAsync(string path)
    {
        using var client = Service.CreateClient("admin");
        return (await client.GetFromJsonAsync<JsonNode>(path))!;
    }

    private async Task<JsonNode> SendAsync(string path, object? body, HttpStatusCode expected = HttpStatusCode.OK)
    {
        using var client = Service.CreateClient("admin");
        using var response = await client.PostAsJsonAsync(path, body);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.StatusCode == expected, $"{path}: {text}");
        return JsonNode.Parse(text)!;
    }
}
