using System.Diagnostics;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Cli.Training;

/// <summary>
/// Waits until the services have built their lists, segments, rules and forecasts from the models and history.
/// </summary>
internal sealed class FirstDecisions(SystemClient client)
{
    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan _interval = TimeSpan.FromMilliseconds(500);

    private static readonly Served _lists = new(
        "recommendation lists",
        "recommendation",
        "recommendation",
        "/v1/recommendations",
        response => response["model"]?["version"]);

    // The version is null while customers are still waiting for a segment.
    private static readonly Served _segments = new(
        "segments",
        "segments",
        "profiling",
        "/v1/segments",
        response => response["customersWaiting"]?.GetValue<long>() == 0 ? response["modelVersion"] : null);

    /// <summary>Requests forecasts, and waits for all results.</summary>
    /// <exception cref="SetupException">A result is still missing after five minutes.</exception>
    public async Task PrepareAsync(Action<string> report, CancellationToken cancellation)
    {
        await client.PostAsync("forecasting", "/v1/forecast-runs", null, cancellation);
        await WaitAsync(report, cancellation);
    }

    /// <summary>Waits for all results, once the forecasts have been requested.</summary>
    /// <exception cref="SetupException">A result is still missing after five minutes.</exception>
    public async Task WaitAsync(Action<string> report, CancellationToken cancellation)
    {
        await AwaitChampionAsync(_lists, report, cancellation);
        await AwaitChampionAsync(_segments, report, cancellation);

        // Each segment has its own rules, so start this run after the segments.
        await client.PostAsync("profiling", "/v1/rule-runs", null, cancellation);
        await WaitForAsync("forecasts", ForecastsFinishedAsync, report, cancellation);
        await WaitForAsync("association rules", RulesFinishedAsync, report, cancellation);

        Task<bool> ForecastsFinishedAsync() => FinishedAsync("forecasting", "/v1/forecast-runs", cancellation);

        Task<bool> RulesFinishedAsync() => FinishedAsync("profiling", "/v1/rule-runs", cancellation);
    }

    private async Task AwaitChampionAsync(Served served, Action<string> report, CancellationToken cancellation)
    {
        if (await ChampionAsync() is null)
        {
            report($"no {served.Name} yet, because they have no model");
            return;
        }

        await WaitForAsync(served.Name, ServesAsync, report, cancellation);

        async Task<int?> ChampionAsync() =>
            (int?)(await client.GetAsync("training", $"/v1/models/{served.Model}/champion", cancellation))?["version"];

        async Task<bool> ServesAsync() =>
            await client.GetAsync(served.Service, served.Path, cancellation) is { } response
            && ((int?)served.GetVersion(response) == await ChampionAsync() || await IsRollingOutAsync());

        // A rollout can take days.
        async Task<bool> IsRollingOutAsync()
        {
            var rollouts = served == _lists
                ? await client.GetAsync(served.Service, "/v1/rollouts", cancellation)
                : null;
            if (rollouts.Rows().FirstOrDefault(one => (string?)one["state"] == "running") is not { } running)
            {
                return false;
            }

            report($"version {running["version"]} is being rolled out to a share of visitors");
            return true;
        }
    }

    private async Task<bool> FinishedAsync(string service, string path, CancellationToken cancellation)
    {
        var runs = (await client.GetAsync(service, path, cancellation)).Rows();
        return runs.Count > 0 && runs[0]["state"]?.GetValue<string>() == "succeeded";
    }

    private static async Task WaitForAsync(
        string what, Func<Task<bool>> isReady, Action<string> report, CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        while (!await isReady())
        {
            if (watch.Elapsed > _timeout)
            {
                throw new SetupException(
                    $"After {_timeout.TotalMinutes:N0} minutes there are no {what}. See ./ecom status.");
            }

            await Task.Delay(_interval, cancellation);
        }

        report($"{what} are ready");
    }

    private sealed record Served(
        string Name, string Model, string Service, string Path, Func<JsonNode, JsonNode?> GetVersion);
}
