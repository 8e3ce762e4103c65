namespace Ecom.Algorithms.Demand;

/// <summary>The uncertainty that a recent shift of the level brings.</summary>
/// <param name="Days">The days since the shift.</param>
/// <param name="Variance">The squared relative error that it adds.</param>
public readonly record struct Doubt(int Days, double Variance);
