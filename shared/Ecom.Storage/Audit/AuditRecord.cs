using System.Text.Json;
using Ecom.Api;

namespace Ecom.Storage.Audit;

/// <summary>A change that a person or a key made.</summary>
public sealed record AuditRecord
{
    /// <summary>The number of the record within its service.</summary>
    public required long Id { get; init; }

    /// <summary>When the change was made.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The person's e-mail address, or the name of the key.</summary>
    public required string Actor { get; init; }

    /// <summary>Whether the actor is a person.</summary>
    public required bool IsPerson { get; init; }

    /// <summary>The id of the API operation.</summary>
    public required string Action { get; init; }

    /// <summary>The kind and id of what changed, such as supplier:acme. A customer's id is hashed.</summary>
    public required string Subject { get; init; }

    /// <summary>The state before the change. Null if the subject was created.</summary>
    [AnyJson]
    public JsonElement? Before { get; init; }

    /// <summary>The state after the change. Null if the subject was deleted.</summary>
    [AnyJson]
    public JsonElement? After { get; init; }

    /// <summary>The reason that the actor gave.</summary>
    public string? Reason { get; init; }
}
