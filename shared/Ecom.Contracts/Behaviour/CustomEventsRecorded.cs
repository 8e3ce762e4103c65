namespace Ecom.Contracts.Behaviour;

/// <summary>A batch of up to 100 custom events. Published by ingestion.</summary>
/// <remarks>
/// As with <see cref="InteractionsRecorded"/>, the events in a message are the same on every redelivery.
/// </remarks>
public sealed record CustomEventsRecorded
{
    /// <summary>Up to 100 events in the order of acceptance.</summary>
    public required IReadOnlyList<CustomEvent> Events { get; init; }
}
