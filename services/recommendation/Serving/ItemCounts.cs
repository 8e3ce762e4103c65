using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Ecom.Recommendation.Placements;

namespace Ecom.Recommendation.Serving;

/// <summary>
/// Counts recommended items by placement and source list. Requests only increment numbers. Tags are created when the
/// metrics are collected, whereas a tagged counter would create them for every response.
/// </summary>
internal sealed class ItemCounts
{
    private static readonly int _lists = Enum.GetValues<ListSource>().Length;

    private readonly ConcurrentDictionary<string, long[]> _byPlacement = new(StringComparer.Ordinal);

    public ItemCounts(Meter meter) => meter.CreateObservableCounter(
        "ecom.recommendation.items",
        Read,
        "{item}",
        "Recommended products. Attributes: `ecom.placement`, `ecom.list`.");

    public void Add(Placement placement, ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        var counts = _byPlacement.GetOrAdd(placement.Name, _ => new long[_lists]);
        foreach (var place in places)
        {
            Interlocked.Increment(ref counts[(int)candidates[place].Source]);
        }
    }

    private IEnumerable<Measurement<long>> Read()
    {
        foreach (var (placement, counts) in _byPlacement)
        {
            for (var list = 0; list < counts.Length; list++)
            {
                if (Volatile.Read(ref counts[list]) is var count and > 0)
                {
                    yield return new Measurement<long>(
                        count,
                        new("ecom.placement", placement),
                        new("ecom.list", PlacementSources.GetName((ListSource)list)));
                }
            }
        }
    }
}
