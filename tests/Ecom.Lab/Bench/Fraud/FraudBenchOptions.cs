namespace Ecom.Lab.Bench.Fraud;

/// <summary>The load options of the fraud benchmark.</summary>
internal sealed record FraudBenchOptions
{
    /// <summary>How long each part lasts.</summary>
    public required TimeSpan Duration { get; init; }

    /// <summary>The open-loop rate per second, for requests and for payments on the bus.</summary>
    public required double Rate { get; init; }

    /// <summary>The number of payments in flight while the bus is saturated.</summary>
    public required int InFlight { get; init; }

    /// <summary>The number of payments from the last sixty days to load before measuring.</summary>
    public required int History { get; init; }

    /// <summary>Whether to activate a model trained on random data. Use it only in a disposable system.</summary>
    public required bool WithModel { get; init; }

    /// <summary>Whether a simulated shop is loaded at the end, and the minute after that is measured.</summary>
    public required bool AfterLoad { get; init; }
}
