using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Services;
using Ecom.Cli.Training;

namespace Ecom.Cli.Commands;

/// <summary>Waits for the first models after an import and lists the features that the shop can now use.</summary>
internal static class AfterImport
{
    /// <param name="target">The target of the import.</param>
    /// <param name="importId">The import whose training to wait for; null if it requested none.</param>
    /// <param name="cancellation">Stops waiting. The training continues.</param>
    public static async Task RunAsync(IngestionTarget target, Guid? importId, CancellationToken cancellation)
    {
        if (importId is not null && target.Installation is null)
        {
            Terminal.Write("The first models and forecasts follow by themselves. The console shows their progress.");
        }
        else if (await target.TryGetAsync("v1/summary", TimeSpan.FromSeconds(10), cancellation) is { } summary)
        {
            var training = importId is { } id ? await WaitAsync(target.Installation!, id, summary, cancellation) : null;
            foreach (var line in FeatureReadiness.Describe(summary, training))
            {
                Terminal.Write(line);
            }
        }
    }

    // The import has succeeded, whatever happens here.
    private static async Task<IReadOnlyDictionary<string, string?>?> WaitAsync(
        Installation installation, Guid importId, JsonNode summary, CancellationToken cancellation)
    {
        if (FeatureReadiness.GetTrainers(summary) is not { Count: > 0 } wanted)
        {
            return null;
        }

        try
        {
            Terminal.Write("Everything is sent. Models and forecasts follow; --no-training skips them.");
            using var client = new SystemClient(installation);
            return await Terminal.RunAsync(
                "training", report => new FirstModels(client).WaitAsync(importId, wanted, report, cancellation));
        }
        catch (SetupException failure)
        {
            Terminal.Write($"{failure.Message} Run the import again to try once more: nothing counts twice.");
            return null;
        }
    }
}
