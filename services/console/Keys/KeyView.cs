namespace Ecom.Console.Keys;

/// <summary>An API key, without its secret.</summary>
public sealed record KeyView : KeyRights
{
    public const string Active = "active";
    public const string Expired = "expired";
    public const string Revoked = "revoked";

    /// <summary>The first 12 hexadecimal digits of the key's SHA-256 hash.</summary>
    public required string Id { get; init; }

    /// <summary>The client's name. A rotated key and its successor have the same one.</summary>
    public required string Name { get; init; }

    /// <summary>One of active, expired and revoked.</summary>
    public required string Status { get; init; }

    /// <summary>Whether the key comes from the key file.</summary>
    public required bool FromFile { get; init; }

    /// <summary>When the key was created. It is unknown for a key of the key file.</summary>
    public DateTimeOffset? CreatedAt { get; init; }

    /// <summary>When the key was revoked.</summary>
    public DateTimeOffset? RevokedAt { get; init; }
}

/// <summary>A new API key.</summary>
/// <param name="Secret">The value to send with requests. It is not stored, so it cannot be read again.</param>
/// <param name="Key">The key as it is listed.</param>
public sealed record CreatedKey(string Secret, KeyView Key);
