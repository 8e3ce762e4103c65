using System.Globalization;

namespace Ecom.Features;

/// <summary>Adds an event to a <see cref="PartialAggregate"/> according to the kind of aggregation.</summary>
internal static class Aggregator
{
    /// <returns>True if the event changed a count or a sum.</returns>
    public static bool Add(
        PartialAggregate partial, FeatureDefinition definition, ReadOnlySpan<TileLevel> levels, ShopEvent shopEvent)
    {
        if (shopEvent.TakesBack && definition.Aggregation is not (Aggregation.Count or Aggregation.Sum))
        {
            return false;
        }

        switch (definition.Aggregation)
        {
            case Aggregation.Distinct or Aggregation.FirstSeen:
                partial.AddMember(
                    shopEvent.Text(definition.Of!.Value)!,
                    definition.Aggregation == Aggregation.Distinct ? shopEvent.AtMs : Mirror(shopEvent.AtMs));
                partial.LimitMembers(definition.MaxMembers ?? int.MaxValue);
                return false;
            case Aggregation.Last:
                partial.UpdateLast(CreateRegister(definition, shopEvent));
                return false;
            case Aggregation.TimeSinceLast:
                partial.AdvanceTo(shopEvent.AtMs);
                return false;
        }

        AddToTiles(partial, definition, levels, shopEvent);
        return !levels.IsEmpty && definition.Aggregation is Aggregation.Count or Aggregation.Sum or Aggregation.Mean;
    }

    /// <summary>
    /// Converts a first time to or from its stored form. It lies in the far future and is greater for earlier times, so
    /// that merging and pruning, which keep the newest members, keep the earliest.
    /// </summary>
    public static long Mirror(long atMs) => (1L << 46) - atMs;

    private static void AddToTiles(
        PartialAggregate partial, FeatureDefinition definition, ReadOnlySpan<TileLevel> levels, ShopEvent shopEvent)
    {
        var number = definition.Of is { } field ? shopEvent.Number(field)!.Value : 0;
        foreach (var level in levels)
        {
            var tile = Tile.Containing(level, shopEvent.AtMs);
            switch (definition.Aggregation)
            {
                case Aggregation.Count:
                    partial.AddCount(tile, shopEvent.TakesBack ? -1 : 1);
                    break;
                case Aggregation.Sum:
                    partial.AddSum(tile, shopEvent.TakesBack ? -number : number);
                    break;
                case Aggregation.Mean:
                    partial.AddCount(tile, 1);
                    partial.AddSum(tile, number);
                    break;
                case Aggregation.Max:
                    partial.UpdateMax(tile, number);
                    break;
                case Aggregation.Min:
                    partial.UpdateMax(tile, ~number);
                    break;
                case Aggregation.TimeSinceFirst:
                    partial.UpdateMax(tile, ~shopEvent.AtMs);
                    break;
            }
        }
    }

    private static Register CreateRegister(FeatureDefinition definition, ShopEvent shopEvent)
    {
        var carried = shopEvent.Text(definition.Of!.Value)
            ?? shopEvent.Number(definition.Of.Value)!.Value.ToString(CultureInfo.InvariantCulture);
        return new Register(shopEvent.AtMs, shopEvent.Id, shopEvent.Line, carried);
    }
}
