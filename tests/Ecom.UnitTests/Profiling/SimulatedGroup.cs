using Ecom.Profiling.Audiences;

namespace Ecom.UnitTests.Profiling;

/// <summary>Draws a group of customers in which each buyer spends a log-normal amount with a median of 4,000.</summary>
internal static class SimulatedGroup
{
    public static GroupTotals Draw(Random random, int customers, double rate, double spread)
    {
        var (buyers, sum, squares) = (0, 0.0, 0.0);
        for (var customer = Gap(); customer < customers; customer += 1 + Gap())
        {
            var amount = 4_000 * Math.Exp(spread * Normal(random));
            (buyers, sum, squares) = (buyers + 1, sum + amount, squares + (amount * amount));
        }

        return new GroupTotals(customers, buyers, sum, sum, squares);

        // The number of customers before the next buyer is geometric.
        int Gap() => (int)(Math.Log(1 - random.NextDouble()) / Math.Log(1 - rate));
    }

    public static double Normal(Random random) =>
        Math.Sqrt(-2 * Math.Log(1 - random.NextDouble())) * Math.Cos(Math.Tau * random.NextDouble());
}
