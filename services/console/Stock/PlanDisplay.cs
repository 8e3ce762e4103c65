using Ecom.Api.Forecasting;
using Ecom.Console.Components;

namespace Ecom.Console.Stock;

/// <summary>How the planning pages show the records of the forecasting service.</summary>
internal static class PlanDisplay
{
    extension(Purchase order)
    {
        public string Link => $"/stock/orders/{order.OrderId}";

        public bool IsOpen => order.State is "placed" or "partly_received";

        public long Received => order.Lines.Sum(line => (long)line.ReceivedQuantity);

        public long Outstanding => order.Lines.Sum(line => (long)line.Outstanding);

        public string Status => order.Late ? "Late" : Format.Words(order.State);

        public Tone Tone =>
            order.Late ? Tone.Bad : order.IsOpen ? Tone.Info : order.State == "received" ? Tone.Good : Tone.Neutral;

        /// <summary>Says what to check before the order is sent. It is empty if there is nothing.</summary>
        public string GetWarning(Format format)
        {
            var belowMinimum = order.Shortfall == 0 ? ""
                : $"This is {format.Money(order.Shortfall, order.Currency)} below the minimum order value of "
                    + $"{format.Money(order.MinimumOrderValue, order.Currency)}. ";
            return order.LinesWithoutPrice == 0 ? belowMinimum
                : $"{belowMinimum}The price of {Format.Count(order.LinesWithoutPrice, "line")} is unknown.";
        }
    }

    extension(PurchaseLine line)
    {
        public string Title => line.Name ?? line.ProductId;

        public string Details =>
            string.Join(" · ", new[] { line.ArticleNumber ?? line.ProductId, line.Variant }.OfType<string>());
    }

    extension(BuyingFigures figures)
    {
        public string Title =>
            figures.Month is { } month ? Format.Month(DateOnly.ParseExact(month, "yyyy-MM")) : "Total";
    }

    extension(OutlookPeriod period)
    {
        public string Title =>
            period.LastDay > period.FirstDay.AddDays(6) ? Format.Month(period.FirstDay) : Format.Day(period.FirstDay);

        /// <summary>The change of the units against last year, as a share.</summary>
        public double? Growth =>
            period.LastYear > 0 ? ((period.Expected + (period.Sold ?? 0)) / period.LastYear) - 1 : null;
    }

    extension(PriceAdvice advice)
    {
        public bool IsChange => advice.AdvisedPrice != advice.Price;

        public bool CanAccept => advice.IsChange && advice.PlannedPrice is null;

        public Tone Tone => advice.IsChange ? Tone.Good : advice.Test is null ? Tone.Neutral : Tone.Info;

        public string TestAddress =>
            Links.Escape($"/prices/tests?product={advice.ProductId}&price={advice.Test?.Price}");
    }

    extension(PriceRules rules)
    {
        public string? EndingsText => rules.Endings switch
        {
            null => null,
            [] => "any",
            var endings => string.Join(", ", endings.Select(ending => $"{ending:00}")),
        };
    }

    extension(PriceForecast prices)
    {
        public bool Stays => prices.BasedOn is ["history"];

        /// <summary>Returns the price of a week. Past weeks are negative, and null before the history.</summary>
        public long? In(int week) => week >= 0 ? prices.Weeks[week].Expected
            : -week <= prices.History.Count ? prices.History[^-week] : null;
    }

    extension(PriceTest test)
    {
        public bool IsCancelled => test.State == "cancelled";

        public bool IsCurrent => test.State is "planned" or "running";
    }

    extension(Markdown markdown)
    {
        public bool IsCancelled => markdown.State == "cancelled";

        public bool IsCurrent => markdown.State is "planned" or "running";
    }

    extension(ClearanceOutcome outcome)
    {
        /// <summary>The revenue without tax, if it was recorded.</summary>
        public long Sales => outcome.NetRevenue ?? outcome.Revenue;

        public long UnitsLeft => (long)Math.Round(outcome.Leftover);
    }
}
