namespace Ecom.Api.Profiling;

/// <summary>The segmentation currently in use.</summary>
public sealed record SegmentsResponse
{
    /// <summary>The version of the model.</summary>
    public required int ModelVersion { get; init; }

    /// <summary>The number of customers who are waiting for a segment to be assigned.</summary>
    public required long CustomersWaiting { get; init; }

    public required IReadOnlyList<SegmentResponse> Segments { get; init; }

    /// <summary>The clusters. GET /v1/clusters also has their numbers and conditions.</summary>
    public required IReadOnlyList<SegmentResponse> Clusters { get; init; }
}

/// <summary>A segment with its size and typical values, which are 0 if it is empty.</summary>
public sealed record SegmentResponse
{
    public required string Name { get; init; }

    /// <summary>What its customers have in common.</summary>
    public string? Description { get; init; }

    /// <summary>The number of customers in the segment.</summary>
    public required long Customers { get; init; }

    /// <summary>The days since the last order, at the centre of the segment.</summary>
    public required double TypicalRecencyDays { get; init; }

    /// <summary>The number of orders, at the centre of the segment.</summary>
    public required double TypicalOrders { get; init; }

    /// <summary>The typical spend, in minor units of the base currency.</summary>
    public required double TypicalSpent { get; init; }
}

/// <summary>The shop's clusters.</summary>
/// <param name="Clusters">The clusters, largest first.</param>
/// <param name="TrainedAt">The time of the last training, or null before the first.</param>
/// <param name="Stability">
/// How well random halves of the buyers give the same clusters: 1 for exactly, 0 for chance. Null without clusters.
/// </param>
/// <param name="Note">Why there are no clusters, or null if there are some.</param>
public sealed record ClustersResponse(
    IReadOnlyList<ClusterResponse> Clusters, DateTimeOffset? TrainedAt, double? Stability, string? Note);

/// <summary>A cluster with its size and typical values.</summary>
public sealed record ClusterResponse
{
    /// <summary>The number of the cluster. It lasts between trainings, and is never given to another.</summary>
    public required int ClusterId { get; init; }

    /// <summary>A short label, such as "Care, low prices". It can change with a training.</summary>
    public required string Name { get; init; }

    /// <summary>How the members differ from all buyers.</summary>
    public required string Description { get; init; }

    /// <summary>The condition for an audience of the members, such as cluster == 3.</summary>
    public string Condition => $"cluster == {ClusterId}";

    /// <summary>The number of members.</summary>
    public required long Customers { get; init; }

    /// <summary>The typical days since the last order.</summary>
    public required double TypicalRecencyDays { get; init; }

    /// <summary>The typical number of orders.</summary>
    public required double TypicalOrders { get; init; }

    /// <summary>The typical spend, in minor units of the base currency.</summary>
    public required double TypicalSpent { get; init; }
}

/// <summary>The value of a segment. Amounts are in minor units of the base currency.</summary>
/// <param name="Segment">The segment name, or null for customers without a segment.</param>
/// <param name="Customers">The number of customers who ordered.</param>
/// <param name="Orders">The number of orders.</param>
/// <param name="Spent">The total spend after refunds, in minor units.</param>
/// <param name="Spent90Days">The spend on orders of the last 90 days after refunds, in minor units.</param>
public sealed record SegmentValue(string? Segment, int Customers, int Orders, long Spent, long Spent90Days)
{
    /// <summary>What the segment's customers have in common.</summary>
    public string? Description { get; init; }
}

/// <summary>
/// The number of customers who were in one segment at the start of a period and in another, or the same, at its end.
/// </summary>
/// <param name="Start">The start of the period.</param>
/// <param name="End">The end of the period.</param>
/// <param name="From">The segment at the start, or null for customers who had not ordered yet.</param>
/// <param name="To">The segment at the end.</param>
/// <param name="Customers">The number of customers.</param>
public sealed record SegmentMovement(
    DateTimeOffset Start, DateTimeOffset End, string? From, string To, int Customers);
