using System.Text.Json.Serialization;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Suppliers;
using Ecom.Shops;

namespace Ecom.Forecasting.Advice;

/// <summary>The changes to simulate in a what-if request. All fields are optional.</summary>
/// <example>{"discount": 0.2}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record PriceChangeRequest
{
    /// <summary>The largest discount whose effect is estimated.</summary>
    public const double MaxDiscount = 0.7;

    /// <summary>The list price from tomorrow, in minor units of the base currency.</summary>
    public long? Price { get; init; }

    /// <summary>
    /// The discount of a promotion, as a share of the price. It replaces any promotion planned for the same days.
    /// </summary>
    public double? Discount { get; init; }

    /// <summary>
    /// The first day of the promotion, within the coming year. The default is the first day of the forecast. If it is
    /// more than 28 days ahead, the comparison starts on it.
    /// </summary>
    public DateOnly? FirstDay { get; init; }

    /// <summary>
    /// The last day of the promotion. The default is the 28th day of the comparison. If it is more than 28 days ahead,
    /// the comparison ends on it.
    /// </summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>Units on hand.</summary>
    public int? Stock { get; init; }

    /// <summary>Days from an order to its arrival, from 0 to 365.</summary>
    public int? LeadTimeDays { get; init; }

    /// <returns>The invalid field and the reason, or null if the request is valid.</returns>
    public FieldErrors? Validate(ProductForecast forecast, long? listPrice) =>
        Price < 1 ? ("price", "Must be above 0.")
        : Price is not null && listPrice is not > 0 ? ("price", "Today's list price is unknown.")
        : IsFarFrom(listPrice)
            ? ("price", "At least half and at most twice today's: larger changes cannot be estimated.")
        : Discount is not null and not (> 0 and <= MaxDiscount)
            ? ("discount", $"Must be above 0 and at most {MaxDiscount:0%}.")
        : FirstDay > LastDay ? ("firstDay", "Must not be after the last day.")
        : IsOutside(forecast)
            ? ("firstDay", $"The forecast runs from {forecast.Origin.AddDays(1):O} to {GetEnd(forecast):O}.")
        : Stock < 0 ? ("stock", "At least 0.")
        : LeadTimeDays is < 0 or > OrderTerms.MaxDays ? ("leadTimeDays", SupplyTerms.DaysProblem)
        : null;

    /// <summary>Returns the days to compare: the forecast horizon, unless the promotion lies beyond it.</summary>
    public (DateOnly First, DateOnly Last) GetPeriod(ProductForecast forecast)
    {
        var horizon = forecast.Origin.AddDays(forecast.Point.Length);
        var first = FirstDay > horizon ? FirstDay.Value : forecast.Origin.AddDays(1);
        var last = LastDay > horizon ? LastDay.Value : first.AddDays(forecast.Point.Length - 1);
        return (first, last < GetEnd(forecast) ? last : GetEnd(forecast));
    }

    /// <summary>Returns the price on each day of the outlook, relative to today's list price.</summary>
    public double[] GetRatios(ProductForecast forecast, long? listPrice) =>
    [
        .. GetDiscounts(forecast).Select((discount, index) => (1 - discount)
            * (Price is { } price ? (double)price / listPrice!.Value : new DailyRatios(forecast.ListRatios)[index])),
    ];

    /// <summary>Returns the discount on each day of the outlook, as a share of the price.</summary>
    public double[] GetDiscounts(ProductForecast forecast)
    {
        var last = LastDay ?? GetPeriod(forecast).Last;
        return
        [
            .. forecast.Outlook!.Units.Select((_, index) =>
            {
                var day = forecast.Origin.AddDays(index + 1);
                return Discount is { } share && !(day < FirstDay) && day <= last ? share : forecast.DiscountOn(index);
            }),
        ];
    }

    private static DateOnly GetEnd(ProductForecast forecast) => forecast.Origin.AddDays(forecast.Outlook!.Units.Length);

    private bool IsFarFrom(long? listPrice) => Price > listPrice * 2 || Price * 2 < listPrice;

    private bool IsOutside(ProductForecast forecast) => FirstDay > GetEnd(forecast) || LastDay <= forecast.Origin;
}
