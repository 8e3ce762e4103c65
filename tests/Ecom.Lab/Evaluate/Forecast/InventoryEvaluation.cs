namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Simulates the cost of stock policies over the last periods. Each product is ordered up to a level based only on
/// earlier data. Orders arrive one period later, and shortages are back-ordered.
/// </summary>
/// <param name="name">The name of the data set.</param>
/// <param name="units">The units sold of each product, by period.</param>
/// <param name="horizon">The number of final periods to simulate.</param>
internal sealed class InventoryEvaluation(string name, double[][] units, int horizon)
{
    /// <summary>The target service level, at which one more unit costs as much as it saves.</summary>
    public const double Level = Shortage / (Shortage + Holding);

    /// <summary>An order placed now has to last until the next one arrives.</summary>
    public const int Protected = 2;

    private const double Holding = 1;
    private const double Shortage = 9;

    // The textbook policy uses the mean and standard deviation of a year of weeks.
    private const int HistoryPeriods = 52;

    /// <summary>Simulates a policy and the textbook policy.</summary>
    /// <param name="model">Name of the policy.</param>
    /// <param name="use">A description of its use case.</param>
    /// <param name="orderUpTo">
    /// Returns the order-up-to level for a product index and a period index, both zero-based.
    /// </param>
    public EvaluationResult Run(string model, string use, Func<int, int, double> orderUpTo)
    {
        var textbook = Simulate("mean and deviation", (product, now) => Normal(units[product].AsSpan(0, now)));
        var cost = textbook.Metrics["cost"];
        return new EvaluationResult(
            $"{name}: {units.Length:N0} products, {horizon} periods, holding 1, shortage 9",
            model,
            [Scaled(textbook, cost), Scaled(Simulate(model, orderUpTo), cost)])
        {
            Use = use,
        };
    }

    private static double Normal(ReadOnlySpan<double> known)
    {
        var recent = known[Math.Max(0, known.Length - HistoryPeriods)..];
        var (mean, squares) = (0.0, 0.0);
        foreach (var sold in recent)
        {
            mean += sold / recent.Length;
        }

        foreach (var sold in recent)
        {
            squares += (sold - mean) * (sold - mean);
        }

        var deviation = Math.Sqrt(Protected * squares / Math.Max(1, recent.Length - 1));
        return Newsvendor.Solve(1 - Level, Level, Protected * mean, deviation).Quantity;
    }

    private static EvaluatedModel Scaled(EvaluatedModel model, double cost) =>
        model with
        {
            Metrics = new Dictionary<string, double>(model.Metrics) { ["cost"] = model.Metrics["cost"] / cost },
        };

    private EvaluatedModel Simulate(string model, Func<int, int, double> orderUpTo)
    {
        var meter = new Meter();
        var (cost, sold, filled, stock, lasted, periods) = (0.0, 0.0, 0.0, 0.0, 0, 0);
        foreach (var (product, demand) in units.Index())
        {
            var onHand = orderUpTo(product, demand.Length - horizon);
            var onOrder = 0.0;
            for (var now = demand.Length - horizon; now < demand.Length; now++)
            {
                var order = Math.Max(0, orderUpTo(product, now) - onHand - onOrder);
                onHand += onOrder;
                onOrder = order;
                filled += Math.Min(demand[now], Math.Max(0, onHand));
                onHand -= demand[now];
                cost += (Holding * Math.Max(0, onHand)) + (Shortage * Math.Max(0, -onHand));
                stock += Math.Max(0, onHand);
                sold += demand[now];
                lasted += onHand >= 0 ? 1 : 0;
                periods++;
            }
        }

        return new EvaluatedModel(
            model,
            new Dictionary<string, double>
            {
                ["cost"] = cost,
                ["cycle service"] = (double)lasted / periods,
                ["fill rate"] = filled / sold,
                ["stock over demand"] = stock / sold,
            },
            meter.WallSeconds,
            meter.CpuSeconds,
            0);
    }
}
