namespace Ecom.Forecasting.Histories;

/// <summary>A launch with the data that its forecast needs.</summary>
/// <param name="Launch">What the planner entered.</param>
/// <param name="Source">
/// The product that it resembles or replaces, with the rest of that product's group. It is empty for a number of units.
/// </param>
internal sealed record LaunchPlan(Launch Launch, IReadOnlyList<ProductHistory> Source);
