namespace Ecom.Api.Ingestion;

/// <summary>Names a person by exactly one of customerId, anonymousId, email and orderId.</summary>
/// <example>{"email": "ann@example.com", "reference": "Ticket 4711"}</example>
public sealed record PersonRequest
{
    public const int MaxEmailLength = 320;

    /// <summary>Any id of a customer.</summary>
    public string? CustomerId { get; init; }

    /// <summary>The id of a guest's browser.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>The e-mail address of an account, an order or a payment.</summary>
    public string? Email { get; init; }

    /// <summary>The number of one of the person's orders.</summary>
    public string? OrderId { get; init; }

    /// <summary>Selects the guest, if the address or order also leads to a customer.</summary>
    public bool Guest { get; init; }

    /// <summary>Your reference, such as a ticket number. It is kept for ever, so leave personal details out.</summary>
    public string? Reference { get; init; }

    /// <summary>When the person asked, if that was earlier. The request is due one month later.</summary>
    public DateTimeOffset? ReceivedAt { get; init; }
}

/// <summary>The people and requests that a search found.</summary>
/// <param name="People">The customers and guests who match.</param>
/// <param name="Erased">If the text names an erased person, the body that reinstates them.</param>
/// <param name="Requests">The requests that are registered under the text, newest first.</param>
public sealed record PersonSearchResult(
    IReadOnlyList<PersonMatch> People, PersonRequest? Erased, IReadOnlyList<PrivacyRequest> Requests);

/// <summary>A customer or guest whom a search found.</summary>
/// <param name="CustomerId">The customer's current id, or null for a guest.</param>
/// <param name="MatchedBy">
/// "id", "email", "order", "browser", "checkout" for an address typed there, or "address" for one that only rejected
/// events or a mail tool can have.
/// </param>
/// <param name="NeedsCheck">Whether this could be someone else, such as another user of the same browser.</param>
/// <param name="Request">The body that selects this person in an export or erasure.</param>
public sealed record PersonMatch(string? CustomerId, string MatchedBy, bool NeedsCheck, PersonRequest Request);

/// <summary>What an erasure would cover and keep.</summary>
/// <param name="Browsers">The number of browsers that would be erased completely.</param>
/// <param name="SharedBrowsers">The number of browsers on which only the person's own periods would be erased.</param>
/// <param name="OpenCases">The number of open fraud cases, or null if fraud is unavailable.</param>
/// <param name="LegalHold">The evidence of confirmed fraud that would be kept.</param>
public sealed record ErasurePreview(int Browsers, int SharedBrowsers, int? OpenCases, LegalHold? LegalHold)
{
    /// <summary>The payments that would stay until their open cases are decided, and for how long at most.</summary>
    public LegalHold? CaseHold { get; init; }
}
