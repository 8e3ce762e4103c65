using Ecom.Cli.Services;
using Ecom.Cli.Simulator;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Cli.Training;

namespace Ecom.Cli.Demo;

/// <summary>The input and output options of the demo.</summary>
internal sealed record DemoOptions
{
    /// <summary>A shop's export; null for the simulated shop.</summary>
    public string? Data { get; init; }

    /// <summary>Leaves the dates of the file as they are.</summary>
    public bool KeepDates { get; init; }

    /// <summary>The random seed of the default shop, and of the days that are simulated on top of another.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>A history as <c>simulate</c> sends it; null for the <see cref="GrowingShop"/>.</summary>
    public ShopOptions? Shop { get; init; }

    /// <summary>The fashion shop, which is loaded instead of <see cref="Shop"/> if it is set.</summary>
    public FashionOptions? Fashion { get; init; }

    /// <summary>Whether the shop is the <see cref="GrowingShop"/>.</summary>
    public bool IsDefaultShop => this is { Data: null, Fashion: null, Shop: null };

    /// <summary>The models to train; null for those that suit the shop.</summary>
    public IReadOnlyList<TrainingConfig>? Models { get; init; }

    /// <summary>The file for the results as JSON; null for none.</summary>
    public string? Json { get; init; }

    /// <summary>How the system is started.</summary>
    public UpOptions Up { get; init; } = new();

    /// <summary>The system that gets the simulated shop.</summary>
    public required Installation Instance { get; init; }
}
