namespace Ecom.Algorithms.Customers;

/// <summary>Computes the present value of a customer's future purchases.</summary>
public static class LifetimeValue
{
    private const int Parts = 24;

    /// <summary>Returns the discounted sum of a customer's expected purchases.</summary>
    /// <param name="model">The purchase frequency model.</param>
    /// <param name="history">Their history.</param>
    /// <param name="valueOfPurchase">The customer's expected value per purchase.</param>
    /// <param name="time">The horizon, above 0, in the time unit of the histories.</param>
    /// <param name="discount">The discount rate per time unit, not negative, for example 0.002 per week.</param>
    public static double Compute(
        ILifetimeModel model, PurchaseHistory history, double valueOfPurchase, double time, double discount)
    {
        ArgumentNullException.ThrowIfNull(model);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(time);
        ArgumentOutOfRangeException.ThrowIfNegative(discount);
        if (discount == 0)
        {
            return valueOfPurchase * model.ExpectedPurchases(history, time);
        }

        var (sum, before) = (0.0, 0.0);
        for (var part = 1; part <= Parts; part++)
        {
            var until = model.ExpectedPurchases(history, time * part / Parts);
            sum += (until - before) / Math.Pow(1 + discount, time * (part - 0.5) / Parts);
            before = until;
        }

        return valueOfPurchase * sum;
    }
}
