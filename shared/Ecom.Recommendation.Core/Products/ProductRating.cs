namespace Ecom.Recommendation.Products;

/// <summary>The ratings of a product group, of which each visitor has one.</summary>
/// <param name="Count">The number of ratings, at least 1.</param>
/// <param name="Sum">The sum of their stars, of which each has 1 to 5.</param>
internal sealed record ProductRating(int Count, double Sum)
{
    // Every product starts with ten imaginary ratings of four stars, so two bad reviews do not lower it.
    private const int PriorCount = 10;
    private const double PriorMean = 4;

    private const double Acceptable = 3.5;
    private const double Unacceptable = 2;

    public double Mean => Sum / Count;

    /// <summary>The share of its score that the product loses, from 0 to 1.</summary>
    public float Penalty => (float)Math.Clamp((Acceptable - BayesianMean) / (Acceptable - Unacceptable), 0, 1);

    private double BayesianMean => (Sum + (PriorCount * PriorMean)) / (Count + PriorCount);
}
