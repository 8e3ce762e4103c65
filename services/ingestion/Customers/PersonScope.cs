using Ecom.Contracts.Customers;

namespace Ecom.Ingestion.Customers;

/// <summary>What is known about the person whom an export or erasure is for.</summary>
/// <param name="Id">Any id of a customer, the id of a guest's browser, or an id made up for a guest.</param>
internal sealed record PersonKey(string Id)
{
    /// <summary>Whether the id counts as a customer's even if ingestion knows it only as a browser of others.</summary>
    public bool IsCustomer { get; init; }

    /// <summary>The hash of an e-mail address whose guest orders are the person's.</summary>
    public string? EmailHash { get; init; }

    /// <summary>The address that the request gave, by which mail tools delete the person's contact.</summary>
    public string? Address { get; init; }

    /// <summary>A guest order of the person that has no usable e-mail address.</summary>
    public GuestOrder? Order { get; init; }

    /// <summary>The browser ids that fraud has made up for an order's payments that had none.</summary>
    public string[] PaymentBrowsers { get; init; } = [];

    /// <summary>Further keyed hashes that name this person alone.</summary>
    public string[] Hashes { get; init; } = [];
}

/// <summary>An order without a customer. Its address may be a placeholder, so it counts only on its browser.</summary>
internal sealed record GuestOrder(string OrderId, string Browser, DateTimeOffset At, string? EmailHash);

/// <summary>Everything that an export or erasure covers. Its properties are the parameters of their SQL.</summary>
/// <param name="Person">The person's ids and keys.</param>
/// <param name="Exclusive">The browsers that only the person has used.</param>
/// <param name="Shared">The browsers that others have used too.</param>
/// <param name="Visits">The person's visits to shared browsers as a guest.</param>
/// <param name="IsUnknown">Whether the id names no known customer or browser, so that it could be either.</param>
internal sealed record PersonScope(
    Person Person, string[] Exclusive, string[] Shared, BrowserPeriod[] Visits, bool IsUnknown)
{
    /// <summary>The last arguments of the SQL function <c>visit_owner</c>.</summary>
    public const string Guest = "@customerId, @VisitBrowsers, @VisitStarts, @VisitEnds";

    /// <summary>Whether the id is that of a browser whose events belong to the customers who signed in on it.</summary>
    public bool IsOthersBrowser { get; init; }

    /// <summary>The browsers that were ever shared. An event without a known owner there is not exported.</summary>
    public string[] EverShared { get; init; } = [];

    public string CustomerId => Person.CustomerId;

    public string[] Ids => Person.Ids;

    public string[] Hashes => Person.Hashes;

    public string[] Browsers => [.. Exclusive.Union(Shared).Order(StringComparer.Ordinal)];

    /// <summary>The browsers without an id that only could be one.</summary>
    public string[] KnownBrowsers => IsUnknown ? [.. Browsers.Except([CustomerId])] : Browsers;

    public string[] VisitBrowsers => Array.ConvertAll(Visits, visit => visit.AnonymousId);

    public DateTime[] VisitStarts => Array.ConvertAll(Visits, visit => visit.From.UtcDateTime);

    public DateTime[] VisitEnds => Array.ConvertAll(Visits, visit => visit.Until.UtcDateTime);
}
