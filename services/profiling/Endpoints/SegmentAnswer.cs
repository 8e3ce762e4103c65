namespace Ecom.Profiling.Endpoints;

/// <summary>A segment and its centre.</summary>
internal sealed record SegmentAnswer
{
    public required string Name { get; init; }

    /// <summary>The number of customers in the segment.</summary>
    public required long Customers { get; init; }

    /// <summary>The days since the last order, at the centre of the segment.</summary>
    public required double TypicalRecencyDays { get; init; }

    /// <summary>The number of orders, at the centre of the segment.</summary>
    public required double TypicalOrders { get; init; }

    /// <summary>Minor units of the base currency.</summary>
    public required double TypicalSpent { get; init; }
}
