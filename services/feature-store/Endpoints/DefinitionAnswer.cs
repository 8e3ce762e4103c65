using Ecom.Features;

namespace Ecom.FeatureStore.Endpoints;

/// <summary>One definition.</summary>
internal sealed record DefinitionAnswer
{
    public required string Name { get; init; }

    /// <summary>The kind of entity that the features describe, such as customer.</summary>
    public required string Entity { get; init; }

    /// <summary>The kinds of events that are aggregated.</summary>
    public required IReadOnlyList<ShopEventKind> Events { get; init; }

    /// <summary>The conditions that an event must meet.</summary>
    public required IReadOnlyList<FieldEquals> Filter { get; init; }

    public required Aggregation Aggregation { get; init; }

    /// <summary>The event field that is aggregated. Null if events are only counted.</summary>
    public EventField? Of { get; init; }

    /// <summary>The number that values are divided by: 100 turns hundredths into units.</summary>
    public required int Divisor { get; init; }

    /// <summary>The value when the window contains no event.</summary>
    public double? Default { get; init; }

    public required FeatureType Type { get; init; }

    public required string Description { get; init; }

    public required string Owner { get; init; }

    /// <summary>One feature for each time window.</summary>
    public required IReadOnlyList<WindowAnswer> Features { get; init; }
}
