using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Hosting.Keys;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

[Collection(nameof(FeatureStoreFixture))]
public sealed class ObjectionTests(FeatureStoreFixture fixture)
{
    private static readonly DateTimeOffset _start = FeatureStoreFixture.Now.AddDays(-2);

    [Fact]
    public async Task A_customer_who_objects_is_in_no_training_data_until_a_later_grant()
    {
        foreach (var name in new[] { "alice", "bob" })
        {
            Interaction[] interactions =
            [
                ShopMessages.Viewed(_start, null, "p1", $"{name}-browser", $"{name}-session"),
                ShopMessages.Viewed(_start, name, "p2") with { Kind = InteractionKind.ProductReviewed, Rating = 5 },
            ];
            await fixture.PublishAsync(Guid.NewGuid(), new InteractionsRecorded { Interactions = interactions });
            await fixture.PublishAsync(Guid.NewGuid(), ShopMessages.Order(_start, name, ("p1", 1)));
            await fixture.PublishAsync(Guid.NewGuid(), ShopMessages.Identified(_start, name, $"{name}-browser"));
        }

        (bool Granted, int Hour, bool IsIncluded)[] steps =
            [(false, 2, false), (true, 1, false), (true, 2, false), (true, 4, true), (false, 3, true)];
        foreach (var (granted, hour, isIncluded) in steps)
        {
            await fixture.PublishAsync(Guid.NewGuid(), ShopMessages.Identified(_start, "alice", "") with
            {
                AnonymousId = null,
                Consents = [new Consent { Purpose = "profiling", Granted = granted, At = _start.AddHours(hour) }],
            });
            await fixture.QuiesceAsync();

            Assert.All(await ReadTrainingDataAsync().ToListAsync(), data =>
            {
                Assert.Contains("bob", data, StringComparison.Ordinal);
                Assert.Equal(isIncluded, data.Contains("alice", StringComparison.Ordinal));
            });
        }
    }

    private async IAsyncEnumerable<string> ReadTrainingDataAsync()
    {
        using var client = fixture.First.CreateClient(Scopes.Ops);
        foreach (var history in new[] { "interactions", "ratings", "orders", "visits" })
        {
            yield return await client.GetStringAsync($"/v1/history/{history}");
        }

        var at = FeatureStoreFixture.Now;
        object[] requests =
        [
            new { entity = "customer", at }, new { entity = "visitor", at }, new { entity = "session", at },
            new { entity = "customer", rows = new[] { new { id = "alice", at }, new { id = "bob", at } } },
        ];
        foreach (var request in requests)
        {
            using var response = await client.PostAsJsonAsync("/v1/training-sets", request);
            yield return await response.Content.ReadAsStringAsync();
        }
    }
}
