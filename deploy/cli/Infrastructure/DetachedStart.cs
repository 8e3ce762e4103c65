namespace Ecom.Cli.Infrastructure;

/// <summary>How to start a process that outlives the command.</summary>
internal sealed record DetachedStart
{
    public required string Name { get; init; }

    public required IReadOnlyList<string> Command { get; init; }

    public required string LogPath { get; init; }

    public required string WorkingDirectory { get; init; }

    public required IReadOnlyDictionary<string, string> Environment { get; init; }

    /// <summary>True: the command's own environment is passed on, ours added.</summary>
    public bool InheritsEnvironment { get; init; }

    public string Fingerprint { get; init; } = "";

    /// <summary>True: whenever it ends, it is started again, until it is stopped.</summary>
    public bool ComesBack { get; init; }

    /// <summary>A command that runs before each restart, with the exit status as its last argument.</summary>
    public IReadOnlyList<string> Recovery { get; init; } = [];
}
