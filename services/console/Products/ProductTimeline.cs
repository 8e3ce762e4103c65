using Ecom.Api.Forecasting;
using Ecom.Console.Stock;

namespace Ecom.Console.Products;

/// <summary>Builds the chart of a product's sales, stock and price: three panels that share their days.</summary>
internal sealed class ProductTimeline(ProductPlan plan, Format format, int pastDays)
{
    public const int Height = 490;

    private const string SalesColor = "#6c63ff";
    private const string StockColor = "#0ea5b7";
    private const string PriceColor = "#e8912d";
    private const string PromotionColor = "#d9548f";

    private readonly DateOnly _first = format.Today.AddDays(1 - pastDays);
    private readonly IReadOnlyList<ForecastDay> _forecast = plan.Forecast?.Days ?? [];
    private readonly IReadOnlyList<StockDay> _past = plan.Stock?.Days ?? [];

    private enum Panel
    {
        Sales,
        Stock,
        Price,
    }

    private IEnumerable<DateOnly> Days =>
        Enumerable.Range(0, pastDays + _forecast.Count(day => day.Day > format.Today)).Select(_first.AddDays);

    public object ToOption()
    {
        (string Name, int Top, int Height)[] panels =
            [("Units a day", 56, 170), ("Stock", 272, 80), ($"Price ({format.Currency})", 398, 64)];
        return new
        {
            legend = new
            {
                type = "scroll",
                selectedMode = false,
                pageIconSize = 10,
                pageIconColor = "var(--text)",
                pageIconInactiveColor = "var(--line)",
                pageTextStyle = new { color = "var(--muted)" },
            },
            tooltip = new { trigger = "axis" },
            axisPointer = new { link = new[] { new { xAxisIndex = "all" } } },
            grid = panels.Select(one => new { left = 44, right = 12, one.Top, one.Height, outerBoundsMode = "none" }),
            xAxis = Enum.GetValues<Panel>().Select(panel => new
            {
                type = "category",
                gridIndex = (int)panel,
                data = Days.Select(day => Format.Day(day)),
                axisLabel = new { show = panel == Panel.Price, alignMaxLabel = "right" },
            }),
            yAxis = Enum.GetValues<Panel>().Select(panel => new
            {
                gridIndex = (int)panel,
                panels[(int)panel].Name,
                nameGap = 12,
                nameTextStyle = new { align = "left" },
                splitNumber = panel == Panel.Sales ? 4 : 2,
                minInterval = panel == Panel.Price ? 0.01 : 1,
                scale = panel == Panel.Price,
            }),
            series = GetSales().Concat(GetStock()).Concat(GetPrices()).Where(series => series.Data.Length > 0),
        };
    }

    private Series[] GetSales()
    {
        var low = Draw(null, Panel.Sales, SalesColor, _forecast.Select(day => (day.Day, (double?)day.Low80))) with
        {
            Stack = "range",
            LineStyle = new { opacity = 0 },
            Symbol = "none",
            Tooltip = new { show = false },
        };
        var width = _forecast.Select(day => (day.Day, (double?)(day.High80 - day.Low80)));
        var end = Days.Last();
        var lastYear = (plan.Outlook?.Periods ?? []).Where(day => day.FirstDay <= end)
            .Select(day => (day.FirstDay, (double?)day.LastYear));
        return
        [
            Draw("Sold", Panel.Sales, "#8792a2", _past.Select(day => (day.Day, (double?)day.Sold)), "bar"),
            Draw("Forecast", Panel.Sales, SalesColor, _forecast.Select(day => (day.Day, (double?)day.Expected))),
            Draw("Last year", Panel.Sales, Outlook.LastYearColor, lastYear) with
            {
                Symbol = "none",
                LineStyle = new { type = "dashed", width = 1 },
            },
            low,
            low with { Name = "80% range", Color = "#b5b1ff", Data = ToData(width), AreaStyle = new { opacity = 0.3 } },
        ];
    }

    private Series[] GetStock() =>
    [
        Draw("In stock", Panel.Stock, StockColor, _past.Select(day => (day.Day, (double?)day.Stock))) with
        {
            Step = "middle",
            AreaStyle = new { opacity = 0.1 },
        },
        Draw("Expected stock", Panel.Stock, "#6cc9d4", ProjectStock()) with { LineStyle = new { type = "dashed" } },
    ];

    private Series[] GetPrices()
    {
        var list = Days.Select(day => (Day: day, Price: GetListPrice(day))).ToArray();
        var paid = plan.Prices?.Paid.Where(day => day.Price > 0).Select(day => (day.Day, ToMajor(day.Price))) ?? [];
        return
        [
            Draw("List price", Panel.Price, PriceColor, list) with { Step = "middle" },
            Draw("Price paid", Panel.Price, "#a16207", paid, "scatter"),
            .. plan.Promotions.Select(promotion => Draw(
                promotion.Name,
                Panel.Price,
                PromotionColor,
                list.Where(one => one.Day >= promotion.FirstDay && one.Day <= promotion.LastDay)
                    .Select(one => (one.Day, one.Price * (1 - promotion.Discount))),
                "scatter")),
        ];
    }

    private IEnumerable<(DateOnly, double?)> ProjectStock() =>
        plan.Projection?.Days.IntersectBy(Days, day => day.Day).Select(day => (day.Day, (double?)day.Stock)) ?? [];

    private double? GetListPrice(DateOnly day) => ToMajor(
        plan.Prices?.Planned.LastOrDefault(price => price.FirstDay <= day)?.Price
        ?? plan.Prices?.ListPrices.LastOrDefault(price => price.From <= day)?.Price);

    private double? ToMajor(double? minor) => minor is { } known ? (double)format.ToMajor(known) : null;

    private Series Draw(
        string? name, Panel panel, string color, IEnumerable<(DateOnly, double?)> points, string type = "line") =>
        new(name, type, (int)panel, (int)panel, color, ToData(points));

    private double[][] ToData(IEnumerable<(DateOnly Day, double? Value)> points) =>
    [
        .. points.Where(point => point.Day >= _first && point.Value is not null)
            .Select(point => new[] { point.Day.DayNumber - _first.DayNumber, Math.Round(point.Value!.Value, 2) }),
    ];

    private sealed record Series(
        string? Name,
        string Type,
        int XAxisIndex,
        int YAxisIndex,
        string Color,
        double[][] Data,
        int SymbolSize = 5,
        string? Symbol = null,
        string? Stack = null,
        string? Step = null,
        object? LineStyle = null,
        object? AreaStyle = null,
        object? Tooltip = null);
}
