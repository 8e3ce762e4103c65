namespace Ecom.Lab.Bench.Faults;

/// <summary>The faults to inject and the load during them.</summary>
internal sealed record FaultOptions
{
    /// <summary>Folder of the instance that is made for the run; whatever is in it is deleted first.</summary>
    public required string Folder { get; init; }

    /// <summary>Whether to start the existing system in the folder instead.</summary>
    public bool Resume { get; init; }

    /// <summary>Events of a round; each fault gets an equal share.</summary>
    public int Events { get; init; } = 100_000;

    /// <summary>The number of times that all faults are injected into the same system.</summary>
    public int Rounds { get; init; } = 1;

    /// <summary>The minimum number of typical shop events loaded before the first round.</summary>
    public int History { get; init; }

    /// <summary>The percentage of the events that are sent as imported history.</summary>
    public int Imported { get; init; }

    /// <summary>The processes of each service. Only the first gets requests, and only the first is killed.</summary>
    public int Replicas { get; init; } = 1;

    /// <summary>Events offered a second.</summary>
    public int Rate { get; init; } = 800;

    /// <summary>Events in a request.</summary>
    public int BatchSize { get; init; } = 20;

    /// <summary>The same seed gives the same stream.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>Names of <see cref="Fault.All"/>, in the order in which they happen.</summary>
    public IReadOnlyList<string> Faults { get; init; } = [.. Fault.All.Select(fault => fault.Name)];

    /// <summary>The minimum number of deliveries of each bus message.</summary>
    public int Deliveries { get; init; } = 3;

    /// <summary>Negative control: the services run without their inbox.</summary>
    public bool InboxOff { get; init; }

    /// <summary>Whether to repeat the stream on a system without faults and compare the decisions.</summary>
    public bool Clean { get; init; }

    /// <summary>Whether to leave the system running afterwards for inspection.</summary>
    public bool Keep { get; init; }

    /// <summary>The maximum recovery time; null to accept any recovery, however slow the machine is.</summary>
    public int? MaxSeconds { get; init; }

    /// <summary>Whether the services are already built.</summary>
    public bool Built { get; init; }

    /// <summary>More variables for every service.</summary>
    public IReadOnlyDictionary<string, string> Variables { get; init; } = new Dictionary<string, string>();
}
