namespace Ecom.Api.Fraud;

/// <summary>A list of values of one kind, which rules query with <c>in list("name")</c>.</summary>
public sealed record EntityList
{
    public required string Name { get; init; }

    /// <summary>The kind of value on the list: the name of a text feature, such as card, device or email.</summary>
    public required string Entity { get; init; }

    /// <summary>
    /// The action applied to a payment with a listed value: allow, block or review. Null if only rules use the list.
    /// </summary>
    public required RuleAction? Action { get; init; }

    public required string Description { get; init; }

    /// <summary>The API client that created the list.</summary>
    public required string Author { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>The number of entries that have no effect until a second person approves them.</summary>
    public long Pending { get; init; }

    /// <summary>The number of entries that have not expired.</summary>
    public required long Entries { get; init; }
}

/// <summary>A value on a list.</summary>
public sealed record ListEntry
{
    /// <summary>The id of the entry.</summary>
    public required long Position { get; init; }

    public required string List { get; init; }

    /// <summary>The value. Cards, addresses and e-mail addresses are stored as keyed hashes.</summary>
    public required string Value { get; init; }

    /// <summary>The reason for listing the value.</summary>
    public required string Reason { get; init; }

    /// <summary>The API client that added the entry.</summary>
    public required string Author { get; init; }

    /// <summary>Who asked for the entry, while it waits for a second person. Null if it is in effect.</summary>
    public string? RequestedBy { get; init; }

    public required DateTimeOffset AddedAt { get; init; }

    /// <summary>The time at which the entry expires, or null if it never does.</summary>
    public required DateTimeOffset? ExpiresAt { get; init; }
}

/// <summary>The result of importing a file into a list.</summary>
/// <param name="Saved">The number of entries that were added or updated.</param>
/// <param name="Errors">The rows that were rejected.</param>
/// <param name="IgnoredColumns">The names of the columns that were not read.</param>
public sealed record ListImport(int Saved, IReadOnlyList<RowError> Errors, IReadOnlyList<string> IgnoredColumns);

/// <summary>A rejected row.</summary>
/// <param name="Line">The line number in the file.</param>
/// <param name="Message">Why the row was rejected.</param>
public sealed record RowError(int Line, string Message);
