namespace Ecom.Algorithms.Customers;

/// <summary>
/// A buy-till-you-die model: each customer buys at their own random rate until they churn unobserved. Immutable and
/// thread-safe.
/// </summary>
public interface ILifetimeModel
{
    /// <summary>The model's name in the literature.</summary>
    string Name { get; }

    /// <summary>The fitted parameters, by the names of the literature.</summary>
    IReadOnlyDictionary<string, double> Parameters { get; }

    /// <summary>The log-likelihood of the training histories.</summary>
    double LogLikelihood { get; }

    /// <summary>The reason why the fit is unusable; null if it is valid.</summary>
    string? FitError { get; }

    /// <summary>Returns the probability that a customer has not churned.</summary>
    double ProbabilityAlive(PurchaseHistory history);

    /// <summary>Returns a customer's expected number of days with a purchase.</summary>
    /// <param name="history">Their history.</param>
    /// <param name="time">The horizon, not negative, in the time unit of the histories.</param>
    double ExpectedPurchases(PurchaseHistory history, double time);
}
