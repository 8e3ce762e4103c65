using Ecom.Cli.Simulator;

namespace Ecom.Lab.Simulations;

/// <summary>A shop's simulated sales, with the ground truth.</summary>
/// <param name="FirstDay">First day of every series.</param>
/// <param name="Products">The products.</param>
/// <param name="Promotions">Promotions in the order of their start.</param>
/// <param name="Advertising">
/// The demand multiplier on promotion days, relative to the same price without a promotion.
/// </param>
public sealed record PricedHistory(
    DateOnly FirstDay,
    IReadOnlyList<PricedProduct> Products,
    IReadOnlyList<Promotion> Promotions,
    double Advertising);
