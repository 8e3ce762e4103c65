using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;

namespace Ecom.Profiling.Storage;

/// <summary>Whose something is: a customer's, or a browser's in which nobody had signed in.</summary>
/// <param name="Id">Customer id or anonymous id.</param>
/// <param name="IsBrowser">Which of the two.</param>
internal readonly record struct Owner(string Id, bool IsBrowser)
{
    /// <summary>Tells both kinds apart in one column.</summary>
    public string Key => (IsBrowser ? "b:" : "c:") + Id;

    /// <summary>The time in the key of stored counts. A customer's are totals; a browser's stay separable.</summary>
    public DateTimeOffset StoredTime(DateTimeOffset at) =>
        IsBrowser ? DateTimeOffset.FromUnixTimeMilliseconds(at.ToUnixTimeMilliseconds()) : DateTimeOffset.UnixEpoch;

    /// <summary>The customer if one is named, else the browser; null if neither is.</summary>
    public static Owner? Of(string? customer, string? anonymous) =>
        customer is not null ? new Owner(customer, IsBrowser: false)
        : anonymous is not null ? new Owner(anonymous, IsBrowser: true)
        : null;
}

/// <summary>What some messages say of one customer or browser.</summary>
internal sealed record CustomerChange
{
    public required Owner Owner { get; init; }

    /// <summary>The last visit; null if there was none.</summary>
    public DateTimeOffset? LastSeenAt { get; init; }

    public long Views { get; init; }

    public long Carts { get; init; }

    /// <summary>Whether others may act on it: neither a visit nor a part of an import.</summary>
    public bool IsLive { get; init; }

    /// <summary>Whether there were only visits.</summary>
    public bool IsVisit { get; init; }

    /// <summary>Whether all of it was imported.</summary>
    public bool IsImported { get; init; }

    /// <summary>One change for each customer and browser that messages name, later ones over earlier ones.</summary>
    public static CustomerChange[] Of(IEnumerable<object> messages) =>
        [.. messages.SelectMany(Of).GroupBy(change => change.Owner).Select(same => same.Aggregate(Join))];

    private static IEnumerable<CustomerChange> Of(object message) => message switch
    {
        OrderPlaced order => Touch(Owner.Of(order.CustomerId, order.AnonymousId), order.Backfill),
        OrderRefunded refund => Touch(Owner.Of(refund.CustomerId, refund.AnonymousId), refund.Backfill),
        CustomerIdentified identified => Identify(identified),
        InteractionsRecorded visits => visits.Interactions
            .Where(item => !item.Source.IsBot)
            .GroupBy(item => Owner.Of(item.CustomerId, item.AnonymousId))
            .Where(visit => visit.Key is not null)
            .Select(visit => Visit(visit.Key!.Value, visit)),
        CustomEventsRecorded custom => custom.Events
            .Where(item => !item.Source.IsBot)
            .GroupBy(item => Owner.Of(item.CustomerId, item.AnonymousId))
            .Where(events => events.Key is not null)
            .Select(Happen),
        _ => [],
    };

    private static CustomerChange[] Touch(Owner? owner, bool backfill) =>
        owner is { } known ? [new() { Owner = known, IsLive = !backfill, IsImported = backfill }] : [];

    // For other customers of the browser nothing has happened that is worth an announcement.
    private static IEnumerable<CustomerChange> Identify(CustomerIdentified identified) =>
    [
        .. Touch(Owner.Of(identified.CustomerId, null), identified.Backfill),
        .. Touch(Owner.Of(null, identified.AnonymousId), identified.Backfill)
            .Select(change => change with { IsLive = false }),
    ];

    private static CustomerChange Visit(Owner owner, IEnumerable<Interaction> visit)
    {
        Interaction[] items = [.. visit];
        return new CustomerChange
        {
            Owner = owner,
            LastSeenAt = items.Max(item => item.OccurredAt),
            Views = items.LongCount(item => item.Kind == InteractionKind.ProductViewed),
            Carts = items.LongCount(item => item.Kind == InteractionKind.ProductAdded),
            IsVisit = true,
            IsImported = items.All(item => item.Backfill),
        };
    }

    // Servers send such events too, as of mails: nobody was in the shop for certain.
    private static CustomerChange Happen(IGrouping<Owner?, CustomEvent> events) => new()
    {
        Owner = events.Key!.Value,
        IsVisit = true,
        IsImported = events.All(item => item.Backfill),
    };

    private static CustomerChange Join(CustomerChange one, CustomerChange next) => new()
    {
        Owner = one.Owner,
        LastSeenAt = one.LastSeenAt > next.LastSeenAt ? one.LastSeenAt : next.LastSeenAt ?? one.LastSeenAt,
        Views = one.Views + next.Views,
        Carts = one.Carts + next.Carts,
        IsLive = one.IsLive || next.IsLive,
        IsVisit = one.IsVisit && next.IsVisit,
        IsImported = one.IsImported && next.IsImported,
    };
}
