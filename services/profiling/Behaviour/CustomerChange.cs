using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;

namespace Ecom.Profiling.Behaviour;

/// <summary>The owner of an event: a customer, or a browser in which nobody had signed in.</summary>
/// <param name="Id">The customer id or anonymous id.</param>
/// <param name="IsBrowser">Whether the id is an anonymous id.</param>
internal readonly record struct Owner(string Id, bool IsBrowser)
{
    /// <summary>The id with a prefix that distinguishes both kinds in one column.</summary>
    public string Key => (IsBrowser ? "b:" : "c:") + Id;

    /// <summary>Returns the customer if there is one, otherwise the browser, or null if there is neither.</summary>
    public static Owner? From(string? customer, string? anonymous) =>
        customer is not null ? new Owner(customer, IsBrowser: false)
        : anonymous is not null ? new Owner(anonymous, IsBrowser: true)
        : null;
}

/// <summary>The combined effect of some messages on one customer or browser.</summary>
internal sealed record CustomerChange
{
    public required Owner Owner { get; init; }

    /// <summary>The time of the last visit, or null if there was none.</summary>
    public DateTimeOffset? LastSeenAt { get; init; }

    /// <summary>The time of the first identification or visit, or null if there was none.</summary>
    public DateTimeOffset? IdentifiedAt { get; init; }

    public long Views { get; init; }

    public long Carts { get; init; }

    /// <summary>
    /// Whether other services may react to the change, because it is neither a visit nor part of an import.
    /// </summary>
    public bool IsLive { get; init; }

    /// <summary>Whether the change consists only of visits.</summary>
    public bool IsVisit { get; init; }

    /// <summary>Whether the change consists only of imported events.</summary>
    public bool IsImported { get; init; }

    /// <summary>Returns one merged change for each customer and browser in the messages.</summary>
    public static CustomerChange[] From(IEnumerable<object> messages) =>
        [.. messages.SelectMany(From).GroupBy(change => change.Owner).Select(same => same.Aggregate(Merge))];

    private static IEnumerable<CustomerChange> From(object message) => message switch
    {
        OrderPlaced order => Mark(Owner.From(order.CustomerId, order.AnonymousId), order.Backfill),
        OrderRefunded refund => Mark(Owner.From(refund.CustomerId, refund.AnonymousId), refund.Backfill),
        CustomerIdentified identified => Identify(identified),
        InteractionsRecorded visits => visits.Interactions
            .Where(item => !item.Source.IsBot)
            .GroupBy(item => Owner.From(item.CustomerId, item.AnonymousId))
            .Where(visit => visit.Key is not null)
            .Select(visit => Visit(visit.Key!.Value, visit)),
        CustomEventsRecorded custom => custom.Events
            .Where(item => !item.Source.IsBot)
            .GroupBy(item => Owner.From(item.CustomerId, item.AnonymousId))
            .Where(events => events.Key is not null)
            .Select(FromCustomEvents),
        _ => [],
    };

    private static CustomerChange[] Mark(Owner? owner, bool backfill) =>
        owner is { } known ? [new() { Owner = known, IsLive = !backfill, IsImported = backfill }] : [];

    // Nothing worth publishing has happened to the browser's other customers.
    private static IEnumerable<CustomerChange> Identify(CustomerIdentified identified) =>
    [
        .. Mark(Owner.From(identified.CustomerId, null), identified.Backfill)
            .Select(change => change with { IdentifiedAt = identified.IdentifiedAt }),
        .. Mark(Owner.From(null, identified.AnonymousId), identified.Backfill)
            .Select(change => change with { IsLive = false }),
    ];

    private static CustomerChange Visit(Owner owner, IEnumerable<Interaction> visit)
    {
        Interaction[] items = [.. visit];
        return new CustomerChange
        {
            Owner = owner,
            LastSeenAt = items.Max(item => item.OccurredAt),
            IdentifiedAt = items.Min(item => item.OccurredAt),
            Views = items.LongCount(item => item.Kind == InteractionKind.ProductViewed),
            Carts = items.LongCount(item => item.Kind == InteractionKind.ProductAdded),
            IsVisit = true,
            IsImported = items.All(item => item.Backfill),
        };
    }

    // Servers send such events too (about e-mails, for example), so they do not set the time of the last visit.
    private static CustomerChange FromCustomEvents(IGrouping<Owner?, CustomEvent> events) => new()
    {
        Owner = events.Key!.Value,
        IsVisit = true,
        IsImported = events.All(item => item.Backfill),
    };

    private static CustomerChange Merge(CustomerChange one, CustomerChange next) => new()
    {
        Owner = one.Owner,
        LastSeenAt = one.LastSeenAt > next.LastSeenAt ? one.LastSeenAt : next.LastSeenAt ?? one.LastSeenAt,
        IdentifiedAt = one.IdentifiedAt < next.IdentifiedAt ? one.IdentifiedAt : next.IdentifiedAt ?? one.IdentifiedAt,
        Views = one.Views + next.Views,
        Carts = one.Carts + next.Carts,
        IsLive = one.IsLive || next.IsLive,
        IsVisit = one.IsVisit && next.IsVisit,
        IsImported = one.IsImported && next.IsImported,
    };
}
