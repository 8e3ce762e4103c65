namespace Ecom.Cli.Services;

/// <summary>A line of <c>./ecom status</c>.</summary>
internal sealed record ProcessStatus
{
    public required string Name { get; init; }

    /// <summary>"service" or "server".</summary>
    public required string Kind { get; init; }

    /// <summary>Null: it does not run.</summary>
    public int? ProcessId { get; init; }

    /// <summary>"127.0.0.1", but for servers of the user's own.</summary>
    public string Host { get; init; } = "127.0.0.1";

    public int? Port { get; init; }

    /// <summary>As clients write it; a service's has no slash at its end.</summary>
    public string? Address => Port is null ? null : $"{(Kind == "service" ? "http://" : "")}{Host}:{Port}";

    public required bool Ready { get; init; }

    /// <summary>How far a rebuild of what it keeps in Redis is, in the service's words; null if none runs.</summary>
    public string? Rebuild { get; init; }

    /// <summary>Background work that is failing, in the service's words; null if none is.</summary>
    public string? Failing { get; init; }

    /// <summary>A problem with the installation that an operator should fix, or null.</summary>
    public string? Warning { get; init; }

    public long MemoryBytes { get; init; }
}
