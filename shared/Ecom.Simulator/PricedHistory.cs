namespace Ecom.Simulator;

/// <summary>Sales of a shop, with what is really so.</summary>
/// <param name="FirstDay">First day of every series.</param>
/// <param name="Products">The products.</param>
/// <param name="Promotions">Promotions in the order of their start.</param>
/// <param name="Advertising">Demand on their days against the same price without one.</param>
public sealed record PricedHistory(
    DateOnly FirstDay,
    IReadOnlyList<PricedProduct> Products,
    IReadOnlyList<Promotion> Promotions,
    double Advertising);
