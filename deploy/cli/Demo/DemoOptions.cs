using Ecom.Simulator;

namespace Ecom.Cli.Demo;

/// <summary>The input and output options of the demo.</summary>
internal sealed record DemoOptions
{
    /// <summary>A shop's export; null for the simulated shop.</summary>
    public string? Data { get; init; }

    /// <summary>Leaves the dates of the file as they are.</summary>
    public bool KeepDates { get; init; }

    /// <summary>The simulated shop.</summary>
    public ShopOptions Shop { get; init; } = new();

    /// <summary>The file for the results as JSON; null for none.</summary>
    public string? Json { get; init; }

    /// <summary>Whether the servers run as containers.</summary>
    public bool Docker { get; init; }
}
