using System.ComponentModel.DataAnnotations;

namespace Ecom.Shops.Privacy;

/// <summary>The <c>Privacy</c> configuration section.</summary>
public sealed class PrivacyOptions
{
    /// <summary>Name of the section.</summary>
    public const string Section = "Privacy";

    /// <summary>
    /// The Base64 secret, at least 16 bytes, for hashing personal data. It must be the same in all services.
    /// </summary>
    [Required]
    [MinLength(24)]
    public required string HashKey { get; init; }
}
