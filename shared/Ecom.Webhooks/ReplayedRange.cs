namespace Ecom.Webhooks;

/// <summary>Selects the finished deliveries to send again.</summary>
internal sealed record ReplayedRange
{
    /// <summary>A single delivery, or null for all in the range.</summary>
    public Guid? DeliveryId { get; init; }

    /// <summary>The lowest event position.</summary>
    public long From { get; init; }

    public long To { get; init; } = long.MaxValue;

    /// <summary>The earliest event time.</summary>
    public DateTimeOffset Since { get; init; } = DateTimeOffset.UnixEpoch;

    public DateTimeOffset Until { get; init; } = new(9999, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Whether successful deliveries are sent again as well as dead letters.</summary>
    public bool Delivered { get; init; }
}
