using System.ComponentModel.DataAnnotations;

namespace Ecom.Hosting.Keys;

/// <summary>The <c>Keys</c> configuration section.</summary>
public sealed class ApiKeyOptions
{
    /// <summary>Name of the section.</summary>
    public const string Section = "Keys";

    /// <summary>
    /// The file of hashed keys, reloaded within two seconds of a change. Without it, only stored keys work.
    /// </summary>
    public string? Path { get; init; }

    /// <summary>The service's own key, for calls to other services. It needs the scope <c>service</c>.</summary>
    public string? Own { get; init; }

    /// <summary>The rate limit of a key that has none of its own.</summary>
    [Range(1, 1_000_000)]
    public int DefaultRequestsPerSecond { get; init; } = 5_000;

    /// <summary>The rate limit for each IP address that uses a public key.</summary>
    [Range(1, 1_000_000)]
    public int DefaultVisitorRequestsPerSecond { get; init; } = 50;
}
