namespace Ecom.Console.Accounts;

/// <summary>A link that works once. It is a secret, and cannot be read again.</summary>
/// <param name="Path">The path and query to append to the console's address.</param>
/// <param name="ExpiresAt">When the link stops working.</param>
public sealed record OneTimeLink(string Path, DateTimeOffset ExpiresAt)
{
    /// <summary>The complete link, or null if the console has no public address.</summary>
    public string? Url { get; init; }

    /// <summary>Whether Ecom also sends the link to the person by e-mail.</summary>
    public bool Emailed { get; init; }
}

/// <summary>Whom a link is for, and whether it still works. An unknown link is for nobody.</summary>
internal sealed record LinkTarget(string? Email, byte[]? KeyHash, bool Used, bool Expired)
{
    public bool IsOpen => !Used && !Expired;

    /// <summary>Tells the visitor why the link is rejected.</summary>
    public string Rejection =>
        Used ? "This link has already been used."
        : Expired ? "This link has expired."
        : "This link is incomplete, or it was replaced or withdrawn.";
}
