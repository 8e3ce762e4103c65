using Ecom.Hosting.Http;
using Ecom.Shops;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Purchasing;

/// <summary>Validates the purchase orders that are placed from proposals.</summary>
internal static class OrderRules
{
    public const int MaxUnits = 1_000_000_000;

    /// <returns>The validation problem, or null if the order is valid.</returns>
    public static FieldErrors? Validate(int? quantity, DateTimeOffset? expectedAt, TimeProvider clock) =>
        quantity is < 1 or > MaxUnits || expectedAt < clock.GetUtcNow().UtcDateTime.Date
            ? ("body", $"quantity must be 1 to {MaxUnits}, expectedAt must not be over.")
            : null;

    /// <summary>The error for a received quantity that exceeds the order.</summary>
    public static ValidationProblem TooMany(int ordered) => ApiErrors.Invalid(
        "quantity", $"Only {ordered} were ordered. If more arrived, change the quantity of the order first.");

    /// <summary>The error for an order quantity below the quantity already received.</summary>
    public static ValidationProblem TooFew(int received) =>
        ApiErrors.Invalid("quantity", $"At least {received}: that many units have arrived.");

    public static ProblemHttpResult Cancelled() => ApiErrors.Conflict(
        "Cancelled", "The order was cancelled: place a new one.");
}
