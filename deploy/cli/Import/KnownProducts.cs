using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Cli.Import;

/// <summary>Which products the running system knows: its catalogue says more of them than an order does.</summary>
internal static class KnownProducts
{
    private const int QuestionsInFlight = 8;

    /// <summary>Those of some products that the catalogue has; all of them if nobody answers.</summary>
    /// <param name="system">The running system.</param>
    /// <param name="ids">Products to ask for.</param>
    /// <param name="cancellation">Stops asking.</param>
    public static async Task<IReadOnlySet<string>> FindAsync(
        SystemClient system, IEnumerable<string> ids, CancellationToken cancellation)
    {
        var asked = ids.ToArray();
        var known = new ConcurrentDictionary<string, bool>();
        try
        {
            await AskAsync(system, asked, known, cancellation);
            return known.Keys.ToHashSet();
        }
        catch (SetupException)
        {
            // Better a product without a name than one that has lost its stock.
            return asked.ToHashSet();
        }
    }

    private static async Task AskAsync(SystemClient system, string[] ids, ConcurrentDictionary<string, bool> known,
        CancellationToken cancellation)
    {
        var summary = await system.GetAsync("ingestion", "/v1/summary", cancellation);
        if ((long?)summary?["acceptedByKind"]?["ProductChanged"] > 0)
        {
            var options = new ParallelOptions
            {
                MaxDegreeOfParallelism = QuestionsInFlight,
                CancellationToken = cancellation,
            };
            await Parallel.ForEachAsync(ids, options, async (id, cancel) =>
            {
                var path = $"/v1/products/{Uri.EscapeDataString(id)}/stock?days=1";
                if (await system.GetAsync("forecasting", path, cancel) is JsonObject)
                {
                    known.TryAdd(id, true);
                }
            });
        }
    }
}
