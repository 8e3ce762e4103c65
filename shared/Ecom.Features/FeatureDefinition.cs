using System.Text.Json.Serialization;

namespace Ecom.Features;

/// <summary>How the events in a window are combined into one value.</summary>
public enum Aggregation
{
    /// <summary>Number of events.</summary>
    Count,

    /// <summary>Sum of a number.</summary>
    Sum,

    /// <summary>The mean of a number over the events that have it.</summary>
    Mean,

    /// <summary>Smallest number.</summary>
    Min,

    /// <summary>Greatest number.</summary>
    Max,

    /// <summary>The number of distinct texts.</summary>
    Distinct,

    /// <summary>The newest event's text or number. Ties are broken by event id and then by line.</summary>
    Last,

    /// <summary>Seconds from the newest event to the instant of the read.</summary>
    TimeSinceLast,

    /// <summary>Seconds from the oldest event of the window to the instant of the read.</summary>
    TimeSinceFirst,

    /// <summary>The earliest distinct texts, each with its first time. They last as long as the entity does.</summary>
    FirstSeen,
}

/// <summary>The type of a feature's value.</summary>
public enum FeatureType
{
    /// <summary>An integer.</summary>
    Integer,

    /// <summary>Real number.</summary>
    Real,

    /// <summary>Text.</summary>
    Text,

    /// <summary>Seconds, with milliseconds as fraction.</summary>
    Seconds,
}

/// <summary>A condition on an event.</summary>
/// <param name="Field">A text field.</param>
/// <param name="Value">The value that the field must equal.</param>
public sealed record FieldEquals(EventField Field, string Value);

/// <summary>
/// Defines how an entity's events are aggregated into values. The same definition is used online and offline.
/// </summary>
/// <remarks>Each window gives one feature, named <c>name_window</c>: <c>customer_orders_30d</c>.</remarks>
public sealed record FeatureDefinition
{
    /// <summary>
    /// The lower-case snake_case name, unique in its set. It is part of the stored fields, so its meaning must never
    /// change.
    /// </summary>
    public required string Name { get; init; }

    /// <summary>The kind of entity that it describes. Customer features are also computed for visitors.</summary>
    public required EntityKind Entity { get; init; }

    /// <summary>The events that count, at least one kind.</summary>
    public required IReadOnlyList<ShopEventKind> Events { get; init; }

    /// <summary>Conditions that an event must all meet; empty by default.</summary>
    public IReadOnlyList<FieldEquals> Filter { get; init; } = [];

    /// <summary>How the events are aggregated.</summary>
    public required Aggregation Aggregation { get; init; }

    /// <summary>
    /// The field to aggregate: a number for sum, mean, min and max, a text for distinct, either for last, and none for
    /// the others. Events without this field are skipped.
    /// </summary>
    public EventField? Of { get; init; }

    /// <summary>
    /// The divisor for values, at least 1. For example, 100 converts hundredths to units. The default is 1.
    /// </summary>
    public int Divisor { get; init; } = 1;

    /// <summary>
    /// Selects the tile lengths, as described in <see cref="Tiles"/>. The default is <see cref="Tiling.Plain"/>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public Tiling Tiling { get; init; }

    /// <summary>
    /// One or more windows of 1 minute to 365 days, in whole minutes, or <see cref="Tiles.Forever"/>. See
    /// <see cref="Tiles"/> for what a window covers.
    /// </summary>
    public required IReadOnlyList<TimeSpan> Windows { get; init; }

    /// <summary>How many distinct texts are retained, if fewer than <see cref="FeatureSet.MemberCap"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int? MaxMembers { get; init; }

    /// <summary>The value when no event is in the window. Null, the default, means that the value is missing.</summary>
    public double? Default { get; init; }

    /// <summary>The type of the value.</summary>
    public required FeatureType Type { get; init; }

    /// <summary>A one-sentence description.</summary>
    public required string Description { get; init; }

    /// <summary>The team or service that is responsible for it.</summary>
    public required string Owner { get; init; }

    /// <summary>The feature's name for one of its windows.</summary>
    public string FeatureName(TimeSpan window) => $"{Name}_{WindowName(window)}";

    /// <summary>
    /// Returns whether an event passes this definition's filter and has its field, regardless of the entity.
    /// </summary>
    public bool Accepts(ShopEvent shopEvent)
    {
        ArgumentNullException.ThrowIfNull(shopEvent);
        foreach (var condition in Filter)
        {
            if (shopEvent.Text(condition.Field) != condition.Value
                && !(condition.Field == EventField.Name && CountedEvents.IsStandardEvent(shopEvent, condition.Value)))
            {
                return false;
            }
        }

        return Of is not { } field || shopEvent.Number(field) is not null || shopEvent.Text(field) is not null;
    }

    /// <summary>The level of tiles that serves one of its windows.</summary>
    public TileLevel GetLevel(TimeSpan window) => Tiles.GetLevel(window, Tiling);

    private static string WindowName(TimeSpan window) =>
        window == Tiles.Forever ? "ever"
        : window.Ticks % TimeSpan.TicksPerDay == 0 ? $"{window.Ticks / TimeSpan.TicksPerDay}d"
        : window.Ticks % TimeSpan.TicksPerHour == 0 ? $"{window.Ticks / TimeSpan.TicksPerHour}h"
        : $"{window.Ticks / TimeSpan.TicksPerMinute}m";
}
