namespace Ecom.Storage.Redis;

/// <summary>The parts of an epoch. Services store its text and compare it for equality.</summary>
/// <param name="Runs">The run ids of the primaries.</param>
/// <param name="Markers">The ids of the service's markers on the primaries.</param>
/// <param name="SlotLayout">A hash of the slot assignment of a cluster; null without a cluster.</param>
public sealed record EpochId(string Runs, string Markers, string? SlotLayout)
{
    internal static EpochId Create(
        IReadOnlyList<(string Run, RedisMarker Marker)> primaries, string? slotLayout) => new(
        Join(primaries.Select(primary => primary.Marker.GetEpochRun(primary.Run))),
        Join(primaries.Select(primary => primary.Marker.Id).Distinct()),
        slotLayout);

    public static EpochId Parse(string text)
    {
        var parts = text.Split('/');
        return new(parts[0], parts.ElementAtOrDefault(1) ?? "", parts.ElementAtOrDefault(2));
    }

    /// <summary>Returns whether keys were evicted since an earlier epoch, or ever if that is null.</summary>
    public bool HasEvictedSince(string? earlier) =>
        Markers.Split('+').Except(Parse(earlier ?? "").Markers.Split('+')).Any(id => Eviction.Parse(id) is not null);

    public override string ToString() => SlotLayout is null ? $"{Runs}/{Markers}" : $"{Runs}/{Markers}/{SlotLayout}";

    private static string Join(IEnumerable<string> ids) => string.Join('+', ids.Order(StringComparer.Ordinal));
}
