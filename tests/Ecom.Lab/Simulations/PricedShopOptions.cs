namespace Ecom.Lab.Simulations;

/// <summary>The options for a simulated shop with known price elasticities.</summary>
public sealed record PricedShopOptions
{
    /// <summary>The random seed. Default 1.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>Products of the catalogue, at least 20. Default 200.</summary>
    public int Products { get; init; } = 200;

    /// <summary>Days of history, at least 14. Default 364.</summary>
    public int Days { get; init; } = 364;

    /// <summary>Units sold on a usual day, all products together, greater than 0. Default 400.</summary>
    public double UnitsPerDay { get; init; } = 400;

    /// <summary>The demand multiplier of advertising on promotion days, at least 1. Default 1.3.</summary>
    public double Advertising { get; init; } = 1.3;

    internal void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(Products, 20);
        ArgumentOutOfRangeException.ThrowIfLessThan(Days, 14);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(UnitsPerDay);
        ArgumentOutOfRangeException.ThrowIfLessThan(Advertising, 1);
    }
}
