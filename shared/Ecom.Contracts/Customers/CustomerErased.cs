namespace Ecom.Contracts.Customers;

/// <summary>
/// A customer requested erasure. Every service deletes the customer's data and rejects later writes. Published by
/// ingestion.
/// </summary>
public sealed record CustomerErased
{
    /// <summary>The unique event id, assigned by ingestion. It is also the message id.</summary>
    public required Guid EventId { get; init; }

    /// <summary>The customer to erase. Afterwards, services retain only a keyed hash of this id.</summary>
    public required string CustomerId { get; init; }

    /// <summary>The browser ids that belonged to the customer alone.</summary>
    public IReadOnlyList<string> AnonymousIds { get; init; } = [];

    /// <summary>The customer's periods on shared browsers. Anonymous events within them are erased too.</summary>
    public IReadOnlyList<BrowserPeriod> SharedBrowsers { get; init; } = [];

    /// <summary>When erasure was requested, UTC.</summary>
    public required DateTimeOffset RequestedAt { get; init; }

    /// <summary>Whether this repeats an earlier message, because the request is still pending.</summary>
    public bool IsRepeat { get; init; }

    /// <summary>The partition key, which is the customer id.</summary>
    public required string PartitionKey { get; init; }
}
