using Ecom.Algorithms.Customers;

namespace Ecom.Profiling.Predictions;

/// <summary>Predicts repeat purchases and their value with the MBG/NBD and Gamma-Gamma models.</summary>
/// <param name="Buying">The model of purchase timing.</param>
/// <param name="Spending">The model of spend per day with orders.</param>
internal sealed record LifetimeModels(BetaGeometricModel Buying, SpendModel Spending)
{
    private const int MinCustomers = 200;
    private const int MinRepeatCustomers = 50;
    private const double Week = 7;
    private const double Year = 52;
    private const long Day = 86_400_000;

    /// <summary>Fits both models.</summary>
    /// <param name="customers">A uniform sample of customers' purchase histories.</param>
    /// <param name="today">The last day with data.</param>
    /// <returns>The models, or the reason why they could not be fitted.</returns>
    public static (LifetimeModels? Models, string? Fault) Fit(IReadOnlyList<BuyingDays> customers, int today)
    {
        var returned = customers.Where(one => one.Days > 1).ToArray();
        if (customers.Count < MinCustomers || returned.Length < MinRepeatCustomers)
        {
            return (null, $"Too few customers: {customers.Count} ordered, {returned.Length} of them on another day "
                + $"again. At least {MinCustomers} and {MinRepeatCustomers} are needed.");
        }

        var buying = BetaGeometricModel.Fit(
            [.. customers.Select(one => new PurchaseHistory(
                one.Days - 1, (one.Last - one.First) / Week, (Math.Max(today, one.Last) - one.First) / Week))],
            leavesAfterFirst: true);
        if (buying.FitError is { } failure)
        {
            return (null, $"{buying.Name} is {failure}. Only what orders and visits tell is used.");
        }

        if (returned.Count(one => one.Spent > 0) < MinRepeatCustomers)
        {
            return (null, "Too few customers kept what they ordered.");
        }

        var spending = SpendModel.Fit(returned.Select(one => (one.Days, one.Spent / one.Days)));
        return spending.FitError is { } error
            ? (null, $"Gamma-Gamma is {error}.")
            : (new LifetimeModels(buying, spending), null);
    }

    /// <summary>Restores models from <see cref="Parameters"/>.</summary>
    public static LifetimeModels FromParameters(IReadOnlyDictionary<string, double> parameters) =>
        new(BetaGeometricModel.FromParameters(parameters, leavesAfterFirst: true),
            SpendModel.FromParameters(parameters));

    /// <summary>Returns all parameters, named as in the literature.</summary>
    public Dictionary<string, double> Parameters() => new(Buying.Parameters.Concat(Spending.Parameters));

    /// <summary>Predicts a customer's next year. Returns null if the customer has no orders.</summary>
    /// <param name="orders">The customer's orders in chronological order.</param>
    /// <param name="nowMs">The start of the prediction, in Unix milliseconds.</param>
    public LifetimeOutlook? Predict(ReadOnlySpan<CustomerOrder> orders, long nowMs)
    {
        var (days, last, spent, today) = (0, 0L, 0.0, nowMs / Day);
        foreach (var order in orders)
        {
            var day = Math.Min(order.AtMs / Day, today);
            (days, last, spent) = (days + (days == 0 || day != last ? 1 : 0), day, spent + order.Value);
        }

        if (days == 0)
        {
            return null;
        }

        var first = Math.Min(orders[0].AtMs / Day, today);
        var history = new PurchaseHistory(days - 1, (last - first) / Week, (today - first) / Week);
        var expected = Buying.ExpectedPurchases(history, Year);
        return new LifetimeOutlook(
            expected, expected * Spending.ExpectedValue(days, spent / days), Buying.ProbabilityAlive(history));
    }
}

/// <summary>A customer's purchase history for fitting lifetime models. Days are counted from 1970.</summary>
internal sealed record BuyingDays(int Days, int First, int Last, double Spent);

/// <summary>The prediction for a customer's next year.</summary>
/// <param name="Orders">The expected number of days with an order.</param>
/// <param name="Value">The expected value of those orders, in minor units of the base currency.</param>
/// <param name="Active">The probability that the customer has not churned.</param>
internal sealed record LifetimeOutlook(double Orders, double Value, double Active);
