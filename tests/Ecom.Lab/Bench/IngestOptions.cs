namespace Ecom.Lab.Bench;

/// <summary>The load options for sending events.</summary>
internal sealed record IngestOptions
{
    /// <summary>How long events are sent.</summary>
    public required TimeSpan Duration { get; init; }

    /// <summary>Events in a request, 1 to 500.</summary>
    public required int BatchSize { get; init; }

    /// <summary>The maximum number of requests in flight.</summary>
    public required int Senders { get; init; }

    /// <summary>Events per second; 0 for unlimited.</summary>
    public required double Rate { get; init; }
}
