using System.ComponentModel.DataAnnotations;

namespace Ecom.Shops.Privacy;

/// <summary>The <c>Privacy</c> configuration section.</summary>
public sealed class PrivacyOptions
{
    /// <summary>Name of the section.</summary>
    public const string Section = "Privacy";

    /// <summary>
    /// The secret for hashing personal data, at least 16 bytes in Base64. It must be the same for all services.
    /// </summary>
    [Required]
    [MinLength(24)]
    public required string HashKey { get; init; }
}
