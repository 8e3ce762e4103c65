using System.Diagnostics.Metrics;

namespace Ecom.Testing;

/// <summary>Keeps the tests' short-lived HTTP clients out of the metrics of the process.</summary>
/// <remarks>
/// Each handler adds two instruments that outlive it. Every service that starts later subscribes to all of them, which
/// takes a time that grows with the square of their number.
/// </remarks>
public sealed class NoMetrics : IMeterFactory
{
    private static readonly NoMetrics _instance = new();
    private readonly Meter _meter = new(nameof(NoMetrics));

    // A disposed meter publishes no instruments.
    private NoMetrics() => _meter.Dispose();

    /// <summary>Creates a handler with connections and cookies of its own.</summary>
    public static SocketsHttpHandler CreateHandler() => new() { MeterFactory = _instance };

    /// <inheritdoc />
    public Meter Create(MeterOptions options) => _meter;

    /// <inheritdoc />
    public void Dispose()
    {
    }
}
