using System.Text.Json.Nodes;
using Ecom.Contracts.Behaviour;
using Ecom.IntegrationTests.Recommendation;
using Ecom.Recommendation.Refresh;
using Ecom.Testing;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

// A shop has five tastes of twelve products in each season. Customers click on what they are shown if it is to their
// taste, and know nothing about versions.
public sealed partial class ModelFlowTests
{
    private const string Model = "/v1/models/recommendation";
    private const int Customers = 300;
    private const int Tastes = 5;

    private static readonly string[] _seasons = ["summer", "winter"];

    private readonly Random _random = new(1);
    private int _sent;

    [Fact]
    public async Task Drift_renews_the_model_broken_tracking_stops_training_and_a_bad_version_is_rolled_back()
    {
        await SendCatalogueAsync();
        await BrowseAsync("summer", fromDaysAgo: 30, toDaysAgo: 8);
        await RunAsync(new { trainer = "item-knn" }, "succeeded");
        await RecommendAsync(version: 1);

        // Tastes shift. The drift starts a training, whose version is tested and then given to everybody.
        await BrowseAsync("winter", fromDaysAgo: 6, toDaysAgo: 1);
        await VisitAsync();
        await WaitAsync(_recommendation, "/v1/rollouts/traffic", traffic => (bool)traffic["isSufficient"]!);
        Assert.Equal("drift", (string?)(await PostAsync($"{Model}/checks", null))["status"]);
        var renewed = await RollOutAsync(version: 2);
        Assert.StartsWith("A loss of 20% or more is ruled out", (string?)renewed["verdict"], StringComparison.Ordinal);
        await RecommendAsync(version: 2);

        // A new theme sends another kind of product id.
        await SendAsync(
            from customer in Enumerable.Range(0, Customers)
            from product in GetTaste("winter", customer).Take(4)
            select Act(InteractionKind.ProductViewed, $"winter{customer}", $"gid-{product}", DateTimeOffset.UtcNow));
        var stopped = await RunAsync(new { trainer = "item-knn" }, "failed");
        Assert.StartsWith("The data failed", (string?)stopped["error"], StringComparison.Ordinal);

        // Somebody overrides both the data checks and the gate.
        await RunAsync(new { trainer = "popularity", ignoreDataChecks = true, reason = "A hurry" }, "succeeded");
        await PostAsync($"{Model}/promote", new { version = 3, reason = "A hurry" });
        var forced = await RollOutAsync(version: 3);
        Assert.Equal("rolled-back", (string?)forced["state"]);
        await WaitAsync(_training, $"{Model}/champion", champion => (int)champion["version"]! == 2);
        await JobCycle.RunAsync<CurrentModel>(_recommendation);
        Assert.All(await VisitAsync(), shown => Assert.Equal(2, shown.Model!.Version));

        string[] expected =
        [
            "client-ops StartRun", "gate PromoteVersion",
            "client-ops CheckModel", "training DetectDrift", "training StartRun", "gate PromoteVersion",
            "rollout QueueRollout", "rollout StartRollout", "rollout CompleteRollout",
            "client-ops StartRun", "training FailDataChecks",
            "client-ops StartRun", "client-ops PromoteVersion",
            "rollout QueueRollout", "rollout StartRollout", "rollout AbortRollout", "rollout RollBack",
        ];
        Assert.Equal(expected, await ReadAuditTrailAsync());
    }

    private static string[] GetTaste(string season, int customer) =>
        [.. Enumerable.Range(0, 12).Select(number => $"{season}{(number * Tastes) + (customer % Tastes)}")];

    private static Interaction Act(InteractionKind kind, string customer, string product, DateTimeOffset at) =>
        RecommendationHost.Act(kind, customer, product, null, at) with { CustomerId = customer, AnonymousId = null };

    private async Task SendCatalogueAsync()
    {
        var bus = _features.Services.GetRequiredService<IBus>();
        await Task.WhenAll(
            from season in _seasons
            from taste in Enumerable.Range(0, Tastes)
            from product in GetTaste(season, taste)
            select bus.Publish(RecommendationHost.Product(product, category: season, price: 20)));
    }

    private Task BrowseAsync(string season, int fromDaysAgo, int toDaysAgo) => SendAsync(
        from customer in Enumerable.Range(0, Customers)
        from product in GetTaste(season, customer).OrderBy(_ => _random.Next()).Take(6)
        let at = DateTimeOffset.UtcNow.AddDays(-double.Lerp(fromDaysAgo, toDaysAgo, _random.NextDouble()))
        select Act(InteractionKind.ProductViewed, $"{season}{customer}", product, at));

    private async Task SendAsync(IEnumerable<Interaction> interactions)
    {
        foreach (var batch in interactions.Chunk(100))
        {
            _sent += batch.Count(one => one.Kind == InteractionKind.ProductViewed);
            await _features.Services.GetRequiredService<IBus>().Publish(
                new InteractionsRecorded { Interactions = batch });
        }

        await WaitForHistoryAsync(_sent);
    }

    // Each of the winter's customers sees one product, and probably opens it if they like it.
    private async Task<List<Recommended>> VisitAsync()
    {
        using var client = _recommendation.CreateClient("read");
        var (all, clicks) = (new List<Recommended>(), new List<Interaction>());
        for (var customer = 0; customer < Customers; customer++)
        {
            var id = $"winter{customer}";
            var shown = (await client.GetFromJsonAsync<Recommended>($"/v1/recommendations?customerId={id}&count=1"))!;
            all.Add(shown);
            if (_random.NextDouble() < (GetTaste("winter", customer).Contains(shown.Products[0]) ? 0.8 : 0.1))
            {
                var click = Act(InteractionKind.ProductViewed, id, shown.Products[0], DateTimeOffset.UtcNow);
                clicks.Add(click with { RecommendationId = shown.RecommendationId });
            }
        }

        await SendAsync(clicks);
        return all;
    }

    private async Task<JsonNode> RollOutAsync(int version)
    {
        var current = _recommendation.Services.GetRequiredService<CurrentModel>();
        await Eventually.BeTrueAsync(() => current.Candidate?.Rollout.Version == version);
        var shown = await VisitAsync();
        Assert.InRange(shown.Count(one => one.Model!.Version == version), 0.15 * Customers, 0.25 * Customers);
        return (await WaitAsync(_recommendation, "/v1/rollouts", all => all[0]!["endedAt"] is not null))[0]!;
    }

    private async Task<string[]> ReadAuditTrailAsync()
    {
        var trails = await Task.WhenAll(
            WaitAsync(_training, "/v1/audit", _ => true), WaitAsync(_recommendation, "/v1/audit", _ => true));
        return [.. trails.SelectMany(trail => trail.AsArray())
            .OrderBy(record => (DateTimeOffset)record!["at"]!)
            .Select(record => $"{record!["actor"]} {record["action"]}")];
    }
}
