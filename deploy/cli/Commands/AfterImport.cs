using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Training;
using Ecom.Import.Sending;

namespace Ecom.Cli.Commands;

/// <summary>What follows an import that was sent: the first models, and what the shop can use now.</summary>
internal static class AfterImport
{
    /// <param name="target">Where the import went.</param>
    /// <param name="trains">Whether to train; only the system of this folder lets the command do it.</param>
    /// <param name="cancellation">Stops waiting. Runs that were started go on.</param>
    public static async Task RunAsync(IngestionTarget target, bool trains, CancellationToken cancellation)
    {
        if (await target.TryGetAsync("v1/summary", TimeSpan.FromSeconds(10), cancellation) is { } summary)
        {
            foreach (var line in ReadyUses.Of(summary, trains ? await TrainAsync(summary, cancellation) : null))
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
        if (ReadyUses.ModelsFor(summary) is not { Count: > 0 } wanted)
        {
            return reasons;
        }

        try
        {
            Terminal.Write("Everything is sent. Models and forecasts follow; --no-training leaves them out.");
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
