using System.Numerics.Tensors;

namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>Collects a product's sales and their returns, up to the end of one day.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Group">The group of a variant.</param>
/// <param name="Category">The category.</param>
public sealed record ReturnHistory(string ProductId, string? Group = null, string? Category = null)
{
    // A few refunds of too many units are slips. Above this share of the sales, the data is wrong.
    private const double MaxExcessShare = 0.05;

    /// <summary>The sold units.</summary>
    public double Sold => Sales.Sum();

    /// <summary>The returned units.</summary>
    public double Returned { get; private set; }

    /// <summary>The units that refunds name although they were never sold.</summary>
    public double Excess { get; init; }

    /// <summary>The returned units that count as resaleable because their refund does not say.</summary>
    public double Assumed { get; init; }

    /// <summary>Whether so many returns have no sale that nothing can be learnt.</summary>
    public bool IsContradictory => Excess > MaxExcessShare * Sold;

    internal double Resaleable { get; private set; }

    /// <summary>The sold units by their age in days.</summary>
    internal double[] Sales { get; } = new double[ReturnModel.MaxDelay + 1];

    /// <summary>The returned units by their delay, where it is known.</summary>
    internal double[] Returns { get; } = new double[ReturnModel.MaxDelay + 1];

    /// <summary>Adds the units that were sold a number of days before the last day.</summary>
    public void AddSales(int age, double units) => Sales[Math.Min(age, ReturnModel.MaxDelay)] += units;

    /// <summary>Adds returned units. The delay is null if their sale is unknown.</summary>
    public void AddReturns(int? delay, double units, double resaleable)
    {
        (Returned, Resaleable) = (Returned + units, Resaleable + resaleable);
        if (delay is { } days)
        {
            Returns[Math.Clamp(days, 0, ReturnModel.MaxDelay)] += units;
        }
    }

    internal static ReturnHistory Sum(IEnumerable<ReturnHistory> products)
    {
        var sum = new ReturnHistory("");
        foreach (var product in products)
        {
            TensorPrimitives.Add<double>(sum.Sales, product.Sales, sum.Sales);
            TensorPrimitives.Add<double>(sum.Returns, product.Returns, sum.Returns);
            sum.AddReturns(null, product.Returned, product.Resaleable);
        }

        return sum;
    }

    /// <summary>Returns, for each delay, the sold units that are old enough to have come back after it.</summary>
    internal double[] GetExposure()
    {
        double[] exposure = [.. Sales];
        for (var delay = exposure.Length - 2; delay >= 0; delay--)
        {
            exposure[delay] += exposure[delay + 1];
        }

        return exposure;
    }
}
