using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Cli.Import;

/// <summary>
/// Finds the products that the running system already knows, so that order data does not overwrite them.
/// </summary>
internal static class KnownProducts
{
    private const int MaxConcurrency = 8;

    /// <summary>
    /// Returns the given products that are in the catalogue, or all of them if the system does not respond.
    /// </summary>
    /// <param name="system">The running system.</param>
    /// <param name="ids">The products to look up.</param>
    /// <param name="cancellation">Cancels the lookup.</param>
    public static async Task<IReadOnlySet<string>> FindAsync(
        SystemClient system, IEnumerable<string> ids, CancellationToken cancellation)
    {
        var requested = ids.ToArray();
        var known = new ConcurrentDictionary<string, bool>();
        try
        {
            await QueryAsync(system, requested, known, cancellation);
            return known.Keys.ToHashSet();
        }
        catch (SetupException)
        {
            // A product without a name is better than one whose stock is overwritten.
            return requested.ToHashSet();
        }
    }

    private static async Task QueryAsync(SystemClient system, string[] ids, ConcurrentDictionary<string, bool> known,
        CancellationToken cancellation)
    {
        var summary = await system.GetAsync("ingestion", "/v1/summary", cancellation);
        if ((long?)summary?["acceptedByKind"]?["ProductChanged"] > 0)
        {
            var options = new ParallelOptions
            {
                MaxDegreeOfParallelism = MaxConcurrency,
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
