using Ecom.Features;

namespace Ecom.FeatureStore.Endpoints;

/// <summary>A label: events of the entity from the row's instant on, within a window.</summary>
internal sealed record LabelAsked
{
    /// <summary>The label's name in the response.</summary>
    public required string Name { get; init; }

    /// <summary>Kinds that count, for example "OrderPlaced".</summary>
    public required IReadOnlyList<ShopEventKind> Events { get; init; }

    /// <summary>Whether amounts are summed (minor units) rather than events counted.</summary>
    public bool Sum { get; init; }

    /// <summary>How far it looks, "days.hours:minutes:seconds".</summary>
    public required TimeSpan Window { get; init; }

    /// <summary>Events from this instant on are treated as not known yet; absent knows all.</summary>
    public DateTimeOffset? KnownBefore { get; init; }
}
