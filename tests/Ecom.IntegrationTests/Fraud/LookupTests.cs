using System.Net;
using System.Text.Json.Nodes;
using Ecom.Fraud;
using Ecom.Fraud.Lists;
using Ecom.Fraud.Rules;
using Ecom.Hosting.Keys;
using Ecom.Ingestion;
using Ecom.Shops.Lookups;
using Ecom.Shops.Privacy;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Look-up files reach every replica, and lists match every spelling.</summary>
public sealed class LookupTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private const string Cards = "/v1/lookups/card-ranges";

    private readonly Dictionary<string, string?> _settings = new() { ["Shop:Country"] = "GB" };

    public async Task InitializeAsync()
    {
        _settings["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("fraud")).ConnectionString;
        _settings["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync();
        _settings["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString();
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_file_reaches_fraud_through_another_replica_and_outlasts_bad_uploads_and_ingestion()
    {
        var own = new Dictionary<string, string?>(_settings)
        {
            ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("ingestion")).ConnectionString,
        };
        await using (var first = await StartIngestionAsync(own))
        await using (var other = await StartIngestionAsync(own))
        {
            using var team = first.CreateClient(Scopes.Fraud);
            await team.PutAsync(Cards, new StringContent("bin,country\n4,DE"));
            await team.PutAsync("/v1/lookups/disposable-domains", new StringContent("trash.example"));
            _settings["Services:Ingestion"] = other.Address.ToString();
            await using var fraud = await StartFraudAsync();
            var lookups = fraud.Services.GetRequiredService<PaymentLookups>();
            await Eventually.BeTrueAsync(() => lookups.IsDisposable("trash.example") == true);

            await team.PutAsync(Cards, new StringContent("bin,country\n4,LT"));
            var invalid = await team.PutAsync(Cards, new StringContent("bin,country\n4,FR\nx,FR"));
            var large = await team.PutAsync("/v1/lookups/disposable-domains", new ByteArrayContent(new byte[17 << 20]));
            await team.DeleteAsync("/v1/lookups/disposable-domains");

            Assert.Equal(HttpStatusCode.BadRequest, invalid.StatusCode);
            Assert.Equal(HttpStatusCode.RequestEntityTooLarge, large.StatusCode);
            await Eventually.BeTrueAsync(() => lookups.IsDisposable("trash.example") is null);
            Assert.Equal("LT", $"{(await AssessAsync(fraud, "cardBin", "411111"))["texts"]!["card_country"]}");
        }

        _settings["Services:Ingestion"] = AbsentService.Address;
        await using var alone = await StartFraudAsync();
        await Eventually.BeTrueAsync(
            () => alone.Services.GetRequiredService<PaymentLookups>().FindCard("411111")?.Country == "LT");
    }

    [Fact]
    public async Task An_entry_matches_other_spellings_and_one_with_only_an_exact_hash_still_matches()
    {
        await using var fraud = await StartFraudAsync();
        var personal = fraud.Services.GetRequiredService<PersonalData>();
        await AddAsync("email", "na.me+1@gmail.com");
        await AddAsync("email", "name+2@gmail.com");
        await AddAsync("email", hash: personal.Email("old@gmail.com")!.Hash);
        await AddAsync("email", hash: personal.Email("dot.ted@gmail.com")!.Hash);
        await AddAsync("shipping_address", "1/12 Mill Rd");
        await AddAsync("shipping_address", hash: personal.Address("1 High Street, Leeds")!.Hash);
        await AddAsync("shipping_address", hash: personal.Address("2 Old Street, York YO1 7HH")!.Hash);
        await AddAsync("shipping_address", "Flat 2, 14 Quince Street, Leeds LS1 4AB");
        await AddAsync("phone", "07700 900123");
        var newest = await fraud.Services.GetRequiredService<ChangeLogStore>().ReadNewestAsync(default);
        await Eventually.BeTrueAsync(() => fraud.Services.GetRequiredService<CurrentRules>().Snapshot.Change >= newest);

        (string Field, string Value, bool IsBlocked)[] payments =
        [
            ("email", "n.ame@googlemail.com", true), ("email", "o.ld+1@gmail.com", true),
            ("email", "dot.ted@gmail.com", true), ("email", "name@example.com", false),
            ("emailHash", personal.Email("na.me+1@gmail.com")!.Hash, true),
            ("shippingAddress", "1/12 Mill Road", true), ("shippingAddress", "11/2 Mill Rd", false),
            ("shippingAddress", "1 High St, Leeds, UK", true), ("shippingAddress", "2 Old Street, York YO1 7HH", true),
            ("shippingAddress", "2/14 Quince St, LS1 4AB", true), ("shippingAddress", "3/14 Quince St, LS1 4AB", false),
            ("phone", "0044 7700 900123", true), ("phone", "0000000", false),
        ];
        foreach (var (field, value, isBlocked) in payments)
        {
            var decision = await AssessAsync(fraud, field, value);
            Assert.Equal((value, isBlocked), (value, $"{decision["decision"]}" == "Block"));
            Assert.Equal(value == "0000000", decision["ignored"]!.AsArray().Count > 0);
        }

        Assert.Equal((1, 1), (await CountAsync("name+3@gmail.com"), await CountAsync("dot.ted@gmail.com")));
        await AddAsync("email", "dot.ted@gmail.com");
        Assert.Equal((1, 3), (await CountAsync("dotted@gmail.com"), await CountAsync(null)));
        var array = await PostAsync(fraud, "/v1/lists/email/entries", new JsonArray());
        Assert.Contains("array where one object is expected", $"{array["detail"]}", StringComparison.Ordinal);

        async Task<int> CountAsync(string? text) =>
            (int)(await PostAsync(fraud, "/v1/lists/email/search", new { text }))["total"]!;

        async Task AddAsync(string entity, string? value = null, string? hash = null)
        {
            await PostAsync(fraud, "/v1/lists", new { name = entity, entity, action = "Block", description = "Bad." });
            await PostAsync(fraud, $"/v1/lists/{entity}/entries", new { value, hash, reason = "Fraud" });
        }
    }

    private static Task<ServiceHost> StartIngestionAsync(Dictionary<string, string?> settings) =>
        ServiceHost.StartAsync(app => app.AddIngestion(), app => app.MapIngestion(), settings);

    private Task<ServiceHost> StartFraudAsync() =>
        ServiceHost.StartAsync(app => app.AddFraud(), app => app.MapFraud(), _settings);

    private static Task<JsonNode> AssessAsync(ServiceHost fraud, string field, string value) => PostAsync(
        fraud,
        "/v1/assess",
        new JsonObject { ["paymentId"] = Guid.NewGuid(), ["amount"] = 500, ["currency"] = "GBP", [field] = value });

    private static async Task<JsonNode> PostAsync(ServiceHost fraud, string path, object body)
    {
        using var client = fraud.CreateClient(Scopes.Fraud);
        using var response = await client.PostAsJsonAsync(path, body);
        return (await response.Content.ReadFromJsonAsync<JsonNode>())!;
    }
}
