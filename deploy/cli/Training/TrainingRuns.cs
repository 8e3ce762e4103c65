using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Training;

/// <summary>Trains models through the life cycle and waits for each run's end.</summary>
internal sealed class TrainingRuns(SystemClient client, string reason)
{
    private static readonly TimeSpan _interval = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// One run after another: each is measured against the champion that the one before may have become.
    /// </summary>
    /// <returns>Why there is no version of a model that need not succeed; null if there is one.</returns>
    /// <exception cref="SetupException">A run failed that must succeed; says why.</exception>
    public async Task<IReadOnlyDictionary<string, string?>> RunAsync(
        IReadOnlyList<Recipe> models, Action<string> report, CancellationToken cancellation)
    {
        // All are queued before the first is done, so that no run waits until somebody looks for it.
        var runs = new List<string>();
        foreach (var model in models)
        {
            var started = await client.PostAsync(
                "training",
                "/v1/runs",
                new { trainer = model.Trainer, options = model.Options ?? new { }, reason },
                cancellation);
            runs.Add(started!["runId"]!.GetValue<string>());
        }

        var errors = new Dictionary<string, string?>();
        foreach (var (model, runId) in models.Zip(runs))
        {
            var run = await WaitAsync(runId, report, cancellation);
            if (run["state"]!.GetValue<string>() == "succeeded")
            {
                report($"{model.Trainer}: trained on {run["dataSet"]?["rows"]} rows");
                errors[model.Trainer] = null;
                continue;
            }

            errors[model.Trainer] = run["error"]?.ToString() ?? $"The run was {run["state"]}.";
            if (model.MustSucceed)
            {
                throw new SetupException($"Training {model.Trainer}: {errors[model.Trainer]}");
            }
        }

        return errors;
    }

    private async Task<JsonNode> WaitAsync(string runId, Action<string> report, CancellationToken cancellation)
    {
        var stage = string.Empty;
        while (true)
        {
            var run = await client.GetAsync("training", $"/v1/runs/{runId}", cancellation)
                ?? throw new SetupException($"Training has lost run {runId}.");
            if (run["state"]!.GetValue<string>() is "succeeded" or "failed" or "cancelled")
            {
                return run;
            }

            var now = run["stage"]!.GetValue<string>();
            if (now != stage && now.Length > 0)
            {
                report($"{run["trainer"]}: {now}");
                stage = now;
            }

            await Task.Delay(_interval, cancellation);
        }
    }
}
