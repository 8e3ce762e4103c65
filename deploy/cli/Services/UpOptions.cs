namespace Ecom.Cli.Services;

/// <summary>The options for starting the system.</summary>
internal sealed record UpOptions
{
    /// <summary>Whether the servers run as Docker containers.</summary>
    public bool Docker { get; init; }

    /// <summary>The share of new traces that are sampled, from 0 to 1; null for the default sampling.</summary>
    public double? SampleRatio { get; init; }

    /// <summary>Whether the services are already built.</summary>
    public bool Built { get; init; }

    /// <summary>Whether to use private servers even if the environment names external ones.</summary>
    public bool OwnServers { get; init; }

    /// <summary>Whether the system may switch to different servers, which do not have its data.</summary>
    public bool ChangeServers { get; init; }

    /// <summary>Additional environment variables for every service.</summary>
    public IReadOnlyDictionary<string, string> Variables { get; init; } = new Dictionary<string, string>();
}
