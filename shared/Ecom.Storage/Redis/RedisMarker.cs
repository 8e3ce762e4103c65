namespace Ecom;

/// <summary>
/// A random id that a service stores on each Redis primary. It disappears with the service's data, which reveals a
/// flush. It also records an orderly restart, after which the epoch stays the same.
/// </summary>
/// <remarks>The command compiles this file too, so it must not depend on any other.</remarks>
/// <param name="Id">The random id.</param>
/// <param name="OriginalRun">The run id under which the epoch began; null before the first orderly stop.</param>
/// <param name="CurrentRun">The run id of the server process that continues the epoch; <c>-</c> while closed.</param>
internal sealed record RedisMarker(string Id, string? OriginalRun = null, string? CurrentRun = null)
{
    private const string Closed = "-";

    public static string GetKey(string service) => $"{service}:marker";

    public static RedisMarker Parse(string text) => text.Split(' ') switch
    {
        [var id, var originalRun, var currentRun] => new(id, originalRun, currentRun),
        var parts => new(parts[0]),
    };

    /// <summary>Returns the run id that stands for a server process in the epoch.</summary>
    public string GetEpochRun(string run) => CurrentRun == run ? OriginalRun ?? run : run;

    /// <summary>Records that the server process has received its last write.</summary>
    public RedisMarker Close(string run) => new(Id, GetEpochRun(run), Closed);

    /// <summary>Lets a new server process continue the epoch, but only if the marker is closed.</summary>
    public RedisMarker Open(string run) => CurrentRun == Closed ? this with { CurrentRun = run } : this;

    public override string ToString() => OriginalRun is null ? Id : $"{Id} {OriginalRun} {CurrentRun}";
}
