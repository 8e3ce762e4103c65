using System.Text.Json.Serialization;

namespace Ecom.Api.Ingestion;

/// <summary>An entry in the register of privacy requests.</summary>
public sealed record PrivacyRequest
{
    public const string Export = "export";
    public const string Erasure = "erasure";
    public const string Reinstatement = "reinstatement";

    public const string Pending = "pending";
    public const string Completed = "completed";
    public const string Failed = "failed";
    public const string Cancelled = "cancelled";

    /// <summary>The request's id. It equals the <c>eventId</c> of an erasure by customer id.</summary>
    public required Guid Id { get; init; }

    /// <summary>"export", "erasure" or "reinstatement".</summary>
    public required string Kind { get; init; }

    /// <summary>
    /// "pending" or "completed". An export that a service could not serve is "failed", and a reinstatement that a new
    /// erasure has overtaken is "cancelled".
    /// </summary>
    public required string State { get; init; }

    /// <summary>The person or key that made the request.</summary>
    public required string RequestedBy { get; init; }

    /// <summary>Your reference, such as a ticket number.</summary>
    public required string? Reference { get; init; }

    /// <summary>When the request was made in Ecom.</summary>
    public required DateTimeOffset RequestedAt { get; init; }

    /// <summary>One month after the person asked.</summary>
    public required DateTimeOffset DueAt { get; init; }

    /// <summary>Whether the request is still pending after its due date.</summary>
    public bool Overdue { get; init; }

    /// <summary>When every service and destination had confirmed.</summary>
    public DateTimeOffset? CompletedAt { get; init; }

    /// <summary>When the erased person was reinstated.</summary>
    public DateTimeOffset? ReinstatedAt { get; init; }

    /// <summary>The keyed hashes of the person's ids and e-mail addresses.</summary>
    [JsonIgnore]
    public string[] Hashes { get; init; } = [];

    /// <summary>Whether this erases a further id of a person who had been erased before.</summary>
    [JsonIgnore]
    public bool IsFollowUp { get; init; }

    /// <summary>Each service's confirmation.</summary>
    public IReadOnlyList<Confirmation> Services { get; init; } = [];

    /// <summary>The confirmations of the connected tools that knew the person.</summary>
    public IReadOnlyList<Confirmation> Destinations { get; init; } = [];

    /// <summary>The evidence of fraud that the erasure has kept.</summary>
    public LegalHold? LegalHold { get; init; }

    /// <summary>The payments of open fraud cases. The erasure is pending until these are decided or expire.</summary>
    public LegalHold? CaseHold { get; init; }
}

/// <summary>Whether a service or destination has done its part.</summary>
/// <param name="Name">The name of the service or destination.</param>
/// <param name="ConfirmedAt">When it finished, or null if it has not.</param>
/// <param name="Error">Why it has not finished. With a time, Ecom has stopped waiting for a destination.</param>
public sealed record Confirmation(string Name, DateTimeOffset? ConfirmedAt = null, string? Error = null)
{
    /// <summary>The number of contacts that a mail tool has deleted.</summary>
    public int? DeletedContacts { get; init; }

    /// <summary>The number of contacts that were kept, because they have the person's id but another address.</summary>
    public int? KeptContacts { get; init; }
}
