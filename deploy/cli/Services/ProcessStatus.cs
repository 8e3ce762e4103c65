namespace Ecom.Cli.Services;

/// <summary>A line of <c>./ecom status</c>.</summary>
internal sealed record ProcessStatus
{
    public required string Name { get; init; }

    /// <summary>"service" or "server".</summary>
    public required string Kind { get; init; }

    /// <summary>The process id; null if it is not running on this machine.</summary>
    public int? ProcessId { get; init; }

    /// <summary>"127.0.0.1", except for external servers and remote services.</summary>
    public string Host { get; init; } = "127.0.0.1";

    public int? Port { get; init; }

    /// <summary>The address as clients use it, without a trailing slash.</summary>
    public string? Address
    {
        get => field ?? (Port is null ? null : $"{(Kind == "service" ? "http://" : "")}{Host}:{Port}");
        init;
    }

    public required bool Ready { get; init; }

    /// <summary>The service's description of its Redis rebuild progress; null if no rebuild is running.</summary>
    public string? Rebuild { get; init; }

    /// <summary>The service's description of its failing background jobs; null if none is failing.</summary>
    public string? Failing { get; init; }

    /// <summary>A problem with the installation that an operator should fix, or null.</summary>
    public string? Warning { get; init; }

    /// <summary>Why the service cannot be reached, or its other failing checks; null if there are none.</summary>
    public string? Problem { get; init; }

    public long MemoryBytes { get; init; }

    /// <summary>Whether the service sent a health report.</summary>
    internal bool Responds { get; init; }
}
