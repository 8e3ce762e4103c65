using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Refresh;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class ObjectionTests
{
    private readonly DateTimeOffset _start = DateTimeOffset.UtcNow.AddMinutes(-10);

    [Fact]
    public async Task An_objection_stops_personal_results_for_the_customer_and_their_browsers_until_a_later_grant()
    {
        await using var host = await RecommendationHost.StartAsync();
        await host.SendCatalogueAsync(Product("a"), Product("b"), Product("c"), Product("d"));
        await host.PromoteAsync([.. Enumerable.Range(0, 40).Select(i => i % 2 == 0 ? new[] { "a", "b" } : ["c", "d"])]);
        await host.PromoteRatingsAsync(Enumerable.Range(0, 20).Select(user => (user, "a", 1f + (user % 5))));
        await IdentifyAsync(host, "laptop");
        await RateAsync(host, "ann", "laptop");
        await RateAsync(host, "bob", "other");
        await ExpectAsync(host, true, "customerId=ann");
        var lists = host.Service.Services.GetRequiredService<ListStore>();
        var model = host.Service.Services.GetRequiredService<CurrentModel>().Served!;
        var before = await lists.ReadAsync(model, "c:ann", []);

        await IdentifyAsync(host, null, Profiling(false, 2));
        await IdentifyAsync(host, "phone", Profiling(true, 1));
        await RateAsync(host, null, "laptop");
        await RateAsync(host, null, "phone");

        await ExpectAsync(host, false, "customerId=ann", "anonymousId=laptop", "anonymousId=phone");
        await ExpectAsync(host, true, "customerId=bob");
        await Eventually.BeTrueAsync(async () =>
            new CompactList((await lists.ReadAsync(model, "c:ann", [])).List).Count == 0);

        // As if Redis had restarted from an older file.
        await lists.WriteStatesAsync([new VisitorValue("c:ann", int.MaxValue, before.State!)]);
        await lists.WriteListsAsync(model.Generation.Number, [new VisitorValue("c:ann", int.MaxValue, before.List!)]);
        await using var replica = await host.StartReplicaAsync();
        using var client = replica.CreateClient("read");
        Assert.Equal((false, false, false), await ReadPersonalAsync(client, "customerId=ann"));
        Assert.Equal((false, false, false), await ReadPersonalAsync(client, "anonymousId=phone"));

        await IdentifyAsync(host, null, Profiling(true, 3));
        await ExpectAsync(host, true, "customerId=ann", "anonymousId=phone");
    }

    private static async Task ExpectAsync(RecommendationHost host, bool personal, params string[] visitors)
    {
        foreach (var visitor in visitors)
        {
            await Eventually.ReadAsync(
                () => ReadPersonalAsync(host.Read, visitor), found => found == (personal, personal, personal));
        }
    }

    private static async Task<(bool List, bool Explanation, bool Rating)> ReadPersonalAsync(
        HttpClient client, string visitor)
    {
        var list = await client.GetFromJsonAsync<JsonElement>($"/v1/recommendations?placement=home&{visitor}");
        var explanation = await client.GetFromJsonAsync<JsonElement>(
            $"/v1/recommendations/explain?placement=home&productId=b&{visitor}");
        var rating = await client.GetFromJsonAsync<JsonElement>($"/v1/ratings?productId=b&{visitor}");
        return (
            list.GetProperty("personalised").GetBoolean(),
            explanation.GetProperty("lists").GetRawText().Split('"').Any(word => word is "personal" or "session"),
            rating.GetProperty("ownRatings").GetInt32() > 0);
    }

    private static async Task RateAsync(RecommendationHost host, string? customer, string browser)
    {
        var review = Act(InteractionKind.ProductReviewed, browser, "a", null, DateTimeOffset.UtcNow);
        await host.PublishAsync(
            new InteractionsRecorded { Interactions = [review with { CustomerId = customer, Rating = 5 }] });
        await host.ConsumedAsync();
    }

    private Consent Profiling(bool granted, int minute) =>
        new() { Purpose = "profiling", Granted = granted, At = _start.AddMinutes(minute) };

    private async Task IdentifyAsync(RecommendationHost host, string? browser, params Consent[] consents)
    {
        await host.PublishAsync(new CustomerIdentified
        {
            EventId = Guid.NewGuid(),
            CustomerId = "ann",
            AnonymousId = browser,
            Consents = consents,
            Source = new Source(),
            IdentifiedAt = _start,
            ReceivedAt = _start,
            PartitionKey = "ann",
        });
        await host.ConsumedAsync();
    }
}
