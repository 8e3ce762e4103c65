using Ecom.Algorithms.Customers;

namespace Ecom.Profiling.Predictions;

/// <summary>Reads the stored predictions from a customer's curve.</summary>
internal static class CustomerScores
{
    /// <summary>Reads the predictions from a customer's curve.</summary>
    public static ScoredCustomer From(
        string customerId, int? version, CustomerActivity past, CustomerCurve curve, DateTimeOffset now)
    {
        var (low, high) = curve.SpendInterval(CustomerCurve.Days);
        return new ScoredCustomer
        {
            CustomerId = customerId,
            ModelVersion = version,
            BuysWithin30Days = (float)curve.PurchaseProbability(30),
            BuysWithin90Days = (float)curve.PurchaseProbability(90),
            ExpectedSpend = (long)Math.Round(curve.ExpectedSpend(90)),
            AtRisk = past.Orders.Length == 0 ? null
                : (long)Math.Round(90 * GetDailySpend(past.Orders, now) * (1 - curve.PurchaseProbability(90))),
            ExpectedOrders = (float)curve.ExpectedOrders(CustomerCurve.Days),
            LifetimeValue = (long)Math.Round(curve.ExpectedSpend(CustomerCurve.Days)),
            LifetimeValueLow = (long)Math.Round(low),
            LifetimeValueHigh = (long)Math.Round(high),
            Active = (float)curve.Active,
            NextOrderAt = curve.DaysUntilNextOrder is { } days ? now.AddDays(days) : null,
            MadeAt = now,
        };
    }

    // Averages over the customer's actual age, because a recent customer has not had a full year to spend.
    private static double GetDailySpend(CustomerOrder[] orders, DateTimeOffset now)
    {
        return orders.Where(order => DaysAgo(order) is > 0 and <= 365).Sum(order => order.Value)
            / Math.Clamp(DaysAgo(orders[0]), 90, 365);

        double DaysAgo(CustomerOrder order) => (now - DateTimeOffset.FromUnixTimeMilliseconds(order.AtMs)).TotalDays;
    }
}
