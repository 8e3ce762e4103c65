using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Promotes the simplest recommender, which visitors ignore, so that its rollout is rolled back.</summary>
internal sealed class DemoRollout(SystemClient client, TimeProvider clock)
{
    private const string Service = "recommendation";
    private const string Model = "/v1/models/recommendation";
    private const int Simplest = 1;
    private const int Visitors = 300;
    private const int MaxAttempts = 600;

    public async Task AddAsync(CancellationToken cancellation)
    {
        var champion = await ReadChampionAsync(cancellation);
        var rollouts = await client.GetAsync(Service, "/v1/rollouts", cancellation);
        if (champion is null or Simplest
            || rollouts.Rows().Any(one => (string?)one["state"] is "waiting" or "running" or "rolled-back")
            || !await IsTrueAsync("settings", "enabled")
            || !await WaitAsync(_ => IsTrueAsync("traffic", "isSufficient"), cancellation))
        {
            return;
        }

        var trial = new { Version = Simplest, Reason = "Best sellers may be all that we need." };
        try
        {
            await client.PostAsync("training", $"{Model}/promote", trial, CancellationToken.None);
            if (await WaitAsync(IsServedAsync, cancellation))
            {
                await VisitAsync(cancellation);
                await WaitAsync(async _ => await ReadChampionAsync(cancellation) == champion, cancellation);
            }
        }
        finally
        {
            var resume = new { Version = champion, Immediate = true, Reason = "Resume automatic promotion." };
            await client.PostAsync("training", $"{Model}/promote", resume, CancellationToken.None);
        }

        async Task<bool> IsTrueAsync(string resource, string field) =>
            (bool)(await client.GetAsync<JsonNode>(Service, $"/v1/rollouts/{resource}", cancellation))[field]!;

        async Task<bool> IsServedAsync(int attempt) =>
            IsSimplest(await RecommendAsync($"anonymousId=demo-rollout-{attempt}&preview=true", cancellation));
    }

    private async Task VisitAsync(CancellationToken cancellation)
    {
        var (batch, random) = (new List<object>(), new Random(1));
        foreach (var anonymousId in Enumerable.Range(0, Visitors).Select(number => $"demo-rollout-{number}"))
        {
            var list = await RecommendAsync($"anonymousId={anonymousId}", cancellation);
            if (random.NextDouble() < (IsSimplest(list) ? 0.01 : 0.35) && list["items"].Rows() is [_, ..] items)
            {
                var properties = new
                {
                    product_id = $"{items[random.Next(items.Count)]["productId"]}",
                    recommendation_id = $"{list["recommendationId"]}",
                };
                var timestamp = clock.GetUtcNow();
                batch.Add(new { Event = "Recommendation Clicked", anonymousId, timestamp, properties });
            }
        }

        await client.PostAsync("ingestion", "/v1/batch", new { batch }, cancellation);
    }

    private static bool IsSimplest(JsonNode list) => (int?)list["model"]?["version"] == Simplest;

    private Task<JsonNode> RecommendAsync(string query, CancellationToken cancellation) =>
        client.GetAsync<JsonNode>(Service, $"/v1/recommendations?{query}", cancellation);

    private async Task<int?> ReadChampionAsync(CancellationToken cancellation) =>
        (int?)(await client.GetAsync("training", $"{Model}/champion", cancellation))?["version"];

    private static async Task<bool> WaitAsync(Func<int, Task<bool>> isReady, CancellationToken cancellation)
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (await isReady(attempt))
            {
                return true;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100), cancellation);
        }

        return false;
    }
}
