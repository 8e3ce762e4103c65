using System.Text.Json.Nodes;
using Ecom.Fraud;
using Ecom.Fraud.Lists;
using Ecom.Fraud.Rules;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>List entries expire by the service's clock, without a change that would refresh the cache.</summary>
public sealed class ListExpiryTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task A_listed_card_is_blocked_until_its_entry_expires()
    {
        var clock = new SetClock(TimeProvider.System.GetUtcNow());
        var database = await backends.CreateDatabaseAsync("fraud");
        await using var fraud = await ServiceHost.StartAsync(
            app =>
            {
                app.Services.AddSingleton<TimeProvider>(clock);
                app.AddFraud();
            },
            app => app.MapFraud(),
            new Dictionary<string, string?>(FraudFixture.StrictRules)
            {
                ["ConnectionStrings:Postgres"] = database.ConnectionString,
                ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
                ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
            });
        using var client = fraud.CreateClient(Scopes.Fraud);
        var end = clock.Now.AddSeconds(12);
        await PostAsync("/v1/lists", new { name = "stolen", entity = "card", action = "Block", description = "Lost." });
        await PostAsync("/v1/lists/stolen/entries", new { value = "f-1", reason = "For a moment", expiresAt = end });
        var newest = await fraud.Services.GetRequiredService<ChangeLogStore>().ReadNewestAsync(default);
        await Eventually.BeTrueAsync(() => Task.FromResult(
            fraud.Services.GetRequiredService<CurrentRules>().Snapshot.Change >= newest));

        clock.Now = end.AddSeconds(-1);
        Assert.Equal("Block", await DecideAsync("before"));
        clock.Now = end.AddSeconds(1);
        Assert.Equal("Allow", await DecideAsync("after"));

        async Task<string> DecideAsync(string id)
        {
            var response = await PostAsync("/v1/assess", new
            {
                paymentId = id,
                customerId = $"c-{id}",
                amount = 500,
                currency = "GBP",
                cardFingerprint = "f-1",
                deviceId = $"d-{id}",
            });
            return (string)JsonNode.Parse(response)!["decision"]!;
        }

        async Task<string> PostAsync(string path, object body)
        {
            using var response = await client.PostAsJsonAsync(path, body);
            var text = await response.Content.ReadAsStringAsync();
            Assert.True(response.IsSuccessStatusCode, text);
            return text;
        }
    }
}
