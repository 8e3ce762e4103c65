using System.Numerics.Tensors;
using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Forecasts;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>The served forecast of one product from one origin, with the actual demand.</summary>
/// <param name="Product">The product.</param>
/// <param name="Origin">The last day that was known.</param>
/// <param name="End">The number of days that were known.</param>
/// <param name="Forecast">The forecast, or null if the service made none, which counts as 0.</param>
internal sealed record DemandOutcome(ShopProduct Product, DateOnly Origin, int End, ProductForecast? Forecast)
{
    public const int Month = 28;
    public const int Year = 364;

    private const int NewDays = 42;

    /// <summary>The daily forecast.</summary>
    public ScoredForecast Days => new(
        new DemandForecast
        {
            Method = Forecast!.Method,
            Point = Forecast.Point,
            Low80 = Forecast.Low80,
            High80 = Forecast.High80,
            Low95 = Forecast.Low95,
            High95 = Forecast.High95,
        },
        Product.Demand[End..(End + Month)]);

    /// <summary>Whether stock at the reorder point would have run out before a delivery.</summary>
    public bool IsAboveReorderPoint => GetDemand(0, Forecast!.LeadTimeDays + 1) > Forecast.ReorderPoint;

    /// <summary>Whether the product had only just started to sell.</summary>
    public bool IsNew => Forecast is not null && End - Array.FindIndex(Product.Sales, units => units > 0) < NewDays;

    public double GetDemand(int first, int days) =>
        TensorPrimitives.Sum<double>(Product.Demand.AsSpan(End + first, days));

    /// <summary>Returns whether it sold between a year before the origin and the end of a period.</summary>
    public bool HasSales(int first, int days) =>
        GetDemand(-Math.Min(End, Year), Math.Min(End, Year) + first + days) > 0;

    public double GetExpected(int first, int days) => Forecast?.Outlook!.Sum(first, days) ?? 0;

    /// <summary>Returns the product's part of the shop's total.</summary>
    public double GetExpected(int first, int days, ShopTotal shop) =>
        Forecast?.Outlook!.Units.Skip(first).Take(days)
            .Select((units, at) => units * shop.GetFactor(first + at)).Sum() ?? 0;

    public ScoredTotal GetTotal(int first, int days) => new(
        Product.Category, Forecast!.Outlook!.GetTotal(first, days), Forecast.TotalErrors ?? [], GetDemand(first, days));

    /// <summary>Returns the total that the mean of the last days in stock expects.</summary>
    public double GetMean(int window, int first, int days)
    {
        var (sum, count) = (0.0, 0);
        for (var day = End - 1; day >= 0 && count < window; day--)
        {
            (sum, count) = Product.Sales[day] is { } sold ? (sum + sold, count + 1) : (sum, count);
        }

        return sum / Math.Max(1, count) * GetDaysOnSale(first, days);
    }

    /// <summary>Returns the sales of the same days last year, or null if the product had not sold by then.</summary>
    public double? GetLastYear(int first, int days) => Product.Sales.Take(End + first - Year + 1).Any(sold => sold > 0)
        ? Product.Sales.Skip(End + first - Year).Take(GetDaysOnSale(first, days)).Sum()
        : null;

    // A planner with a spreadsheet also knows when a product is withdrawn.
    private int GetDaysOnSale(int first, int days) =>
        Math.Clamp(Product.LastDay?.DayNumber - Origin.DayNumber - first ?? days, 0, days);
}
