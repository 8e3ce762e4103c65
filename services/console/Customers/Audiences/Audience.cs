namespace Ecom.Console.Customers.Audiences;

/// <summary>A saved audience.</summary>
public sealed record Audience(
    Guid AudienceId,
    string Name,
    string Purpose,
    string Condition,
    double ControlShare,
    string CreatedBy,
    DateTimeOffset CreatedAt,
    DateTimeOffset? FilledAt,
    DateTimeOffset? RetiredAt,
    bool IsUpdating,
    long Size)
{
    /// <summary>Whether the condition has been applied to all customers.</summary>
    public bool IsReady => FilledAt is not null && !IsUpdating;
}

/// <summary>A field that this shop's conditions can use, with its possible values if there are only a few.</summary>
public sealed record AvailableField(string Name, IReadOnlyList<string> Values);

/// <summary>A standard audience to start from. It is not offered while data is missing.</summary>
public sealed record AudienceTemplate(
    string Id, string Name, string Description, string Condition, string? MissingData);

/// <summary>A value that the shop uses. It has a label if it is an id.</summary>
public sealed record Suggestion(string Value, string? Label);
