using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Suppliers;
using Ecom.Shops;

namespace Ecom.Forecasting.Advice;

/// <summary>Checks a what-if request, and works out its prices.</summary>
internal static class PriceChangeRequests
{
    /// <summary>The largest discount whose effect is estimated.</summary>
    public const double MaxDiscount = 0.7;

    /// <returns>The invalid field and the reason, or null if the request is valid.</returns>
    public static FieldErrors? Validate(this PriceChangeRequest sent, ProductForecast forecast, long? listPrice) =>
        sent.Price < 1 ? ("price", "Must be above 0.")
        : sent.Price is not null && listPrice is not > 0 ? ("price", "Today's list price is unknown.")
        : sent.IsFarFrom(listPrice)
            ? ("price", "At least half and at most twice today's: larger changes cannot be estimated.")
        : sent.Discount is not null and not (> 0 and <= MaxDiscount)
            ? ("discount", $"Must be above 0 and at most {MaxDiscount:0%}.")
        : sent.FirstDay > sent.LastDay ? ("firstDay", "Must not be after the last day.")
        : sent.IsOutside(forecast)
            ? ("firstDay", $"The forecast runs from {forecast.Origin.AddDays(1):O} to {GetEnd(forecast):O}.")
        : sent.Stock < 0 ? ("stock", "At least 0.")
        : sent.LeadTimeDays is < 0 or > OrderTerms.MaxDays ? ("leadTimeDays", SupplyTerms.DaysProblem)
        : null;

    /// <summary>Returns the days to compare: the forecast horizon, unless the promotion lies beyond it.</summary>
    public static (DateOnly First, DateOnly Last) GetPeriod(this PriceChangeRequest sent, ProductForecast forecast)
    {
        var horizon = forecast.Origin.AddDays(forecast.Point.Length);
        var first = sent.FirstDay > horizon ? sent.FirstDay.Value : forecast.Origin.AddDays(1);
        var last = sent.LastDay > horizon ? sent.LastDay.Value : first.AddDays(forecast.Point.Length - 1);
        return (first, last < GetEnd(forecast) ? last : GetEnd(forecast));
    }

    /// <summary>Returns the price on each day of the outlook, relative to today's list price.</summary>
    public static double[] GetRatios(this PriceChangeRequest sent, ProductForecast forecast, long? listPrice) =>
    [
        .. sent.GetDiscounts(forecast).Select((discount, index) => (1 - discount)
            * (sent.Price is { } price
                ? (double)price / listPrice!.Value
                : new DailyRatios(forecast.ListRatios)[index])),
    ];

    /// <summary>Returns the discount on each day of the outlook, as a share of the price.</summary>
    public static double[] GetDiscounts(this PriceChangeRequest sent, ProductForecast forecast)
    {
        var last = sent.LastDay ?? sent.GetPeriod(forecast).Last;
        return
        [
            .. forecast.Outlook!.Units.Select((_, index) =>
            {
                var day = forecast.Origin.AddDays(index + 1);
                return sent.Discount is { } share && !(day < sent.FirstDay) && day <= last
                    ? share : forecast.DiscountOn(index);
            }),
        ];
    }

    private static DateOnly GetEnd(ProductForecast forecast) => forecast.Origin.AddDays(forecast.Outlook!.Units.Length);

    private static bool IsFarFrom(this PriceChangeRequest sent, long? listPrice) =>
        sent.Price > listPrice * 2 || sent.Price * 2 < listPrice;

    private static bool IsOutside(this PriceChangeRequest sent, ProductForecast forecast) =>
        sent.FirstDay > GetEnd(forecast) || sent.LastDay <= forecast.Origin;
}
