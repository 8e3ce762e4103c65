namespace Ecom.Lab.Bench;

/// <summary>How events are offered.</summary>
internal sealed record IngestOptions
{
    /// <summary>How long events are sent.</summary>
    public required TimeSpan Duration { get; init; }

    /// <summary>Events in a request, 1 to 500.</summary>
    public required int BatchSize { get; init; }

    /// <summary>Most requests in flight.</summary>
    public required int Senders { get; init; }

    /// <summary>Events a second; 0 as fast as answers come.</summary>
    public required double Rate { get; init; }
}
