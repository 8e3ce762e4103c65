using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Training;
using Ecom.Import.Sending;

namespace Ecom.Cli.Commands;

/// <summary>Trains the first models after an import and lists the features that the shop can now use.</summary>
internal static class AfterImport
{
    /// <param name="target">The target of the import.</param>
    /// <param name="trains">Whether to train. Only the local system can be trained by the command.</param>
    /// <param name="cancellation">Stops waiting. Runs that have started continue.</param>
    public static async Task RunAsync(IngestionTarget target, bool trains, CancellationToken cancellation)
    {
        if (await target.TryGetAsync("v1/summary", TimeSpan.FromSeconds(10), cancellation) is { } summary)
        {
            foreach (var line in FeatureReadiness.Describe(summary, trains ? await TrainAsync(summary, cancellation) : null))
            {
                Terminal.Write(line);
            }
        }
    }

    // The import has succeeded, whatever happens here.
    private static async Task<IReadOnlyDictionary<string, string?>?> TrainAsync(
        JsonNode summary, CancellationToken cancellation)
    {
        IReadOnlyDictionary<string, string?>? reasons = null;
        if (FeatureReadiness.GetTrainers(summary) is not { Count: > 0 } wanted)
        {
            return reasons;
        }

        try
        {
            Terminal.Write("Everything is sent. Models and forecasts follow; --no-training skips them.");
            using var client = new SystemClient(new InstanceDirectory(Repository.MainInstance));
            await Terminal.RunAsync("training", async report =>
                reasons = await new FirstModels(client).TrainAsync(wanted, report, cancellation));
        }
        catch (SetupException failure)
        {
            Terminal.Write($"{failure.Message} Run the import again to try once more: nothing counts twice.");
        }

        return reasons;
    }
}
