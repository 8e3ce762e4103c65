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

    /// <summary>This service's own key in clear text, for calls to other services.</summary>
    public string? Own { get; init; }

    /// <summary>The requests per second allowed for a key without its own limit. The default is 5,000.</summary>
    [Range(1, 1_000_000)]
    public int DefaultRequestsPerSecond { get; init; } = 5_000;

    /// <summary>
    /// The requests per second allowed per IP address for a public key without its own such limit. The default is 50.
    /// </summary>
    [Range(1, 1_000_000)]
    public int DefaultVisitorRequestsPerSecond { get; init; } = 50;
}
