using Ecom.Storage.Erasure;

namespace Ecom.Console.Privacy;

/// <summary>The body of a privacy request. One of its first four values names the person.</summary>
public sealed record PersonRequest(
    string? CustomerId = null,
    string? AnonymousId = null,
    string? Email = null,
    string? OrderId = null,
    bool Guest = false,
    string? Reference = null,
    DateTimeOffset? ReceivedAt = null);

/// <summary>An entry in the register of privacy requests.</summary>
public sealed record PrivacyRequest(
    Guid Id,
    string Kind,
    string State,
    string RequestedBy,
    string? Reference,
    DateTimeOffset RequestedAt,
    DateTimeOffset DueAt,
    bool Overdue,
    DateTimeOffset? CompletedAt,
    DateTimeOffset? ReinstatedAt,
    IReadOnlyList<Confirmation> Services,
    IReadOnlyList<Confirmation> Destinations,
    LegalHold? LegalHold)
{
    public string Link => $"/privacy/requests/{Id}";
}

/// <summary>Whether a service or destination has done its part, or why it has not.</summary>
public sealed record Confirmation(
    string Name, DateTimeOffset? ConfirmedAt, string? Error, int? DeletedContacts, int? KeptContacts);
