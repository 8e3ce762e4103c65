using Ecom.Contracts.Fraud;

namespace Ecom.Api.Fraud;

/// <summary>The summary of a ring: a group of customers linked by shared devices, cards or IP addresses.</summary>
public record Ring
{
    /// <summary>
    /// The position in the order of the latest growth. It is the paging cursor, and it increases when the ring grows.
    /// </summary>
    public required long Position { get; init; }

    public required Guid RingId { get; init; }

    /// <summary>The number of linked customers, including those who have not paid recently.</summary>
    public required int Customers { get; init; }

    /// <summary>The event time at which the first two customers were linked.</summary>
    public required DateTimeOffset FormedAt { get; init; }

    /// <summary>The event time at which the latest customer joined.</summary>
    public required DateTimeOffset GrownAt { get; init; }
}

/// <summary>A ring with the confirmed frauds of its customers.</summary>
public sealed record RankedRing : Ring
{
    /// <summary>The number of payments that are labelled as fraud.</summary>
    public required long Frauds { get; init; }

    /// <summary>Their amount, stopped or not, in minor units of the base currency.</summary>
    public required long FraudAmount { get; init; }
}

/// <summary>A ring with its customers, links and alerts.</summary>
public sealed record RingDetail
{
    public required Ring Ring { get; init; }

    /// <summary>The event time of the latest payment by any of its customers.</summary>
    public required DateTimeOffset LastAt { get; init; }

    /// <summary>The number of customers who joined on each day (UTC), oldest first.</summary>
    public required IReadOnlyList<RingGrowth> Growth { get; init; }

    public required IReadOnlyList<RingCustomer> Customers { get; init; }

    /// <summary>
    /// The devices, most widely shared first. Devices, cards and addresses together are limited to 500.
    /// </summary>
    public required IReadOnlyList<RingLink> Devices { get; init; }

    /// <summary>The cards, identified by keyed hash.</summary>
    public required IReadOnlyList<RingLink> Cards { get; init; }

    /// <summary>The IP addresses, identified by keyed hash.</summary>
    public required IReadOnlyList<RingLink> Addresses { get; init; }

    /// <summary>The ring's alerts, newest first, at most 100.</summary>
    public required IReadOnlyList<RingAlert> Alerts { get; init; }
}

/// <summary>The number of customers who joined a ring on one day.</summary>
/// <param name="Day">The day in UTC.</param>
/// <param name="Customers">The number of customers who joined.</param>
public sealed record RingGrowth(DateOnly Day, int Customers);

/// <summary>A customer in a ring.</summary>
public sealed record RingCustomer
{
    public required string CustomerId { get; init; }

    /// <summary>The event time of the customer's first payment.</summary>
    public required DateTimeOffset FirstAt { get; init; }

    public required DateTimeOffset LastAt { get; init; }

    /// <summary>The event time at which the customer was linked to the ring.</summary>
    public required DateTimeOffset JoinedAt { get; init; }
}

/// <summary>A device, card or IP address that the ring's customers paid with.</summary>
public sealed record RingLink
{
    public required string Id { get; init; }

    /// <summary>The number of the ring's customers who used it.</summary>
    public required int Customers { get; init; }

    /// <summary>The ids of those customers.</summary>
    public required IReadOnlyList<string> CustomerIds { get; init; }

    public required DateTimeOffset FirstAt { get; init; }

    public required DateTimeOffset LastAt { get; init; }

    /// <summary>Whether it links customers in the ring. False if too many customers shared it.</summary>
    public required bool Binds { get; init; }
}

/// <summary>An alert raised for a ring.</summary>
public sealed record RingAlert
{
    public required Guid AlertId { get; init; }

    /// <summary>The case that contains the alert.</summary>
    public required Guid? CaseId { get; init; }

    public required string State { get; init; }

    public required FraudSeverity Severity { get; init; }

    /// <summary>The number of payments in the alert.</summary>
    public required int Occurrences { get; init; }

    public required DateTimeOffset RaisedAt { get; init; }

    /// <summary>The time at which the alert's latest payment was attempted.</summary>
    public required DateTimeOffset LastAt { get; init; }
}
