using Ecom.Api.Analytics;
using Ecom.Api.Forecasting;
using Ecom.Console.Api;
using Ecom.Console.Sales;
using Ecom.Console.Stock;

namespace Ecom.Console.Today;

/// <summary>The net sales of the last complete days, what happened on them, and the forecast from today.</summary>
internal sealed record SalesOutlook(StatsResponse Sales)
{
    private const int ForecastDays = 14;
    private const int YearDays = 364;
    private const string ForecastColor = "#6c63ff59";
    private const string EventColor = "#e8912d";

    /// <summary>The expected net sales of each day from today, in minor units.</summary>
    public double[] Forecast { get; init; } = [];

    /// <summary>The net sales of today so far, in minor units.</summary>
    public double? Today { get; init; }

    /// <summary>The net sales 364 days before each day of the chart, in minor units.</summary>
    public double?[] LastYear { get; init; } = [];

    public CoincidingEvent[] Events { get; init; } = [];

    public async Task<double[]> ReadForecastAsync(ServiceApi api, CancellationToken cancellation)
    {
        var demand = await api.Forecasting($"v1/demand?by=day&limit=500").GetAsync<DemandTotal[]>(cancellation);
        return
        [
            .. Enumerable.Range(1, ForecastDays)
                .Select(ahead => Array.Find(demand, day => day.Group == $"{Sales.To.AddDays(ahead):O}")?.NetRevenue)
                .TakeWhile(revenue => revenue is not null)
                .Select(revenue => (double)revenue!.Value),
        ];
    }

    public async Task<double?[]> ReadLastYearAsync(ServiceApi api, CancellationToken cancellation)
    {
        var report = await new SalesPeriod(Sales.From.AddDays(-YearDays), Sales.To.AddDays(ForecastDays - YearDays))
            .AddTo(api.Analytics($"v1/stats?metrics={SalesMetric.NetSales}&interval=day"))
            .GetAsync<StatsResponse>(cancellation);
        var sold = report.Rows.Select(row => row.Values.Get(SalesMetric.NetSales)).ToArray();

        // The days before the first sale may lie before the history.
        var first = Array.FindIndex(sold, amount => amount > 0);
        return first < 0 ? [] : [.. new double?[first], .. sold[first..]];
    }

    public async Task<CoincidingEvent[]> ReadEventsAsync(ServiceApi api, CancellationToken cancellation)
    {
        var report = await api.Analytics($"v1/changes?from={Sales.From}&to={Sales.To}")
            .GetAsync<ChangeReport>(cancellation);
        return [.. report.Events.Where(one => one.Day >= Sales.From && one.Day <= Sales.To).OrderBy(one => one.Day)];
    }

    public object ToOption(Format format)
    {
        var chart = new MetricChart(Sales.Metrics[0], format);
        var sold = Sales.Rows.Select(row => row.Values.Get(SalesMetric.NetSales)).ToArray();
        List<object> series = [chart.DrawBars("Net sales", [.. sold, Today], MetricChart.Color)];
        if (Forecast is not [])
        {
            series.Add(chart.DrawBars("Forecast", [.. new double?[sold.Length], .. Forecast], ForecastColor));
        }

        if (LastYear is not [])
        {
            var shown = LastYear.Take(sold.Length + Math.Max(1, Forecast.Length));
            series.Add(chart.DrawLine("Last year", shown, Outlook.LastYearColor, isDashed: true));
        }

        if (Events is not [])
        {
            var marks = Events.GroupBy(one => one.Day!.Value.DayNumber - Sales.From.DayNumber).Select(day => new
            {
                name = string.Join('\n', day.Select(one => one.Text)),
                coord = new[] { day.Key, chart.Scale(sold[day.Key]) },
            });
            var tooltip = new { trigger = "item", extraCssText = "max-width: 320px; white-space: pre-line" };
            int[] symbolOffset = [0, -10];
            var markPoint = new { symbol = "circle", symbolSize = 9, symbolOffset, tooltip, data = marks };
            series.Add(new { type = "scatter", name = "Changes", color = EventColor, markPoint });
        }

        var days = Enumerable.Range(0, sold.Length + Math.Max(1, Forecast.Length)).Select(Sales.From.AddDays);
        return chart.ToOption(days.Select(day => $"{chart.GetWeekday(day)} {Format.DayAndMonth(day)}"), [.. series]);
    }
}
