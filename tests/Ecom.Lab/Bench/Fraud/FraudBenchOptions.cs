namespace Ecom.Lab.Bench.Fraud;

/// <summary>How the fraud service is loaded.</summary>
internal sealed record FraudBenchOptions
{
    /// <summary>How long each part lasts.</summary>
    public required TimeSpan Duration { get; init; }

    /// <summary>Requests, and payments on the bus, a second of the open loops.</summary>
    public required double Rate { get; init; }

    /// <summary>Payments under way at once while the bus is saturated.</summary>
    public required int InFlight { get; init; }

    /// <summary>Payments of the last sixty days that are there before anything is measured.</summary>
    public required int History { get; init; }

    /// <summary>Whether a model that judges by chance is put in force; only in a system of no other use.</summary>
    public required bool WithModel { get; init; }

    /// <summary>Whether a simulated shop is loaded at the end, and the minute after that is measured.</summary>
    public required bool AfterLoad { get; init; }
}
