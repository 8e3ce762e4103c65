using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Ecom.Hosting.Keys;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

/// <summary>Training data about visits contains only what was known at the time.</summary>
public sealed class VisitHistoryTests(FeatureStoreFixture fixture) : IClassFixture<FeatureStoreFixture>
{
    [Fact]
    public async Task Visits_are_listed_by_hour_with_the_time_their_customer_was_identified()
    {
        var hour = new DateTimeOffset(FeatureStoreFixture.Now.Date, TimeSpan.Zero).AddDays(-2).AddHours(9);
        await ViewAsync(ShopMessages.Viewed(hour.AddMinutes(5), null, "p1", anonymous: "a1"));
        await ViewAsync(ShopMessages.Viewed(hour.AddMinutes(9), null, "p2", anonymous: "a1"));
        await ViewAsync(ShopMessages.Viewed(hour.AddMinutes(9), null, "p2", anonymous: "a2"));
        await fixture.PublishAsync(Guid.NewGuid(), ShopMessages.Identified(hour.AddHours(5), "c1", "a1"));
        await ViewAsync(ShopMessages.Viewed(hour.AddHours(7), "c1", "p1"));
        await fixture.QuiesceAsync();

        using var client = fixture.First.CreateClient(Scopes.Ops);
        var visits = (await client.GetStringAsync($"/v1/history/visits?after={hour:yyyy-MM-dd}"))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonSerializer.Deserialize<JsonElement>(line))
            .Select(row => (
                row.GetProperty("customerId").GetString(), row.GetProperty("at").GetDateTimeOffset(),
                row.GetProperty("knownAt").GetDateTimeOffset(), row.GetProperty("views").GetInt32()));
        Assert.Equal([("c1", hour, hour.AddHours(5), 2), ("c1", hour.AddHours(7), hour.AddHours(7), 1)], visits);
    }

    private Task ViewAsync(Interaction interaction) =>
        fixture.PublishAsync(Guid.NewGuid(), new InteractionsRecorded { Interactions = [interaction] });
}
