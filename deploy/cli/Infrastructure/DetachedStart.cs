namespace Ecom.Cli.Infrastructure;

/// <summary>The options for starting a process that outlives the command.</summary>
internal sealed record DetachedStart
{
    public required string Name { get; init; }

    public required IReadOnlyList<string> Command { get; init; }

    public required string LogPath { get; init; }

    public required string WorkingDirectory { get; init; }

    public required IReadOnlyDictionary<string, string> Environment { get; init; }

    /// <summary>Whether the process also inherits the command's environment.</summary>
    public bool InheritsEnvironment { get; init; }

    public string Fingerprint { get; init; } = "";

    /// <summary>Whether the process is restarted whenever it exits, until it is stopped.</summary>
    public bool AutoRestart { get; init; }

    /// <summary>A command that runs before each restart, with the exit status as its last argument.</summary>
    public IReadOnlyList<string> Recovery { get; init; } = [];
}
