using System.Text.Json;
using Ecom.Cli.Demo;

namespace Ecom.Cli.Verify;

/// <summary>Compares the sales and stock that the services store with the log.</summary>
internal sealed class SalesCheck(SystemClient client, ShopTruth truth, Comparison comparison, TimeProvider clock)
{
    private const string Forecasting = "forecasting";
    private const string Recommendation = "recommendation";
    private const string Analytics = "analytics";
    private const string Profiling = "profiling";
    private const int BatchSize = 500;

    // Recommendation keeps a year.
    private const int DaysCompared = 360;

    public async Task CompareAsync(Selection selection, CancellationToken cancellation)
    {
        var since = DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime).AddDays(-DaysCompared);
        var sinceMs = new DateTimeOffset(since, default, default).ToUnixTimeMilliseconds();
        foreach (var ids in selection.Products.Chunk(BatchSize))
        {
            var forecasting = await ReadAsync(Forecasting, ids, null, cancellation);
            var recommendation = await ReadAsync(Recommendation, ids, since, cancellation);
            var analytics = await ReadAsync(Analytics, ids, null, cancellation);
            var profiling = await ReadAsync(Profiling, ids, null, cancellation);
            foreach (var id in ids)
            {
                var (sales, stock) = (truth.Products[id].Sales, truth.Products[id].Stock);
                var units = sales.Sum(sale => sale.Units);
                var revenue = sales.Sum(sale => sale.Revenue);
                var lines = sales.Count(sale => sale.AtMs >= sinceMs);
                comparison.AddSales(Forecasting, id, "units sold", units, forecasting[id].Units);
                comparison.AddSales(Forecasting, id, "revenue", revenue, forecasting[id].Revenue);
                comparison.AddSales(
                    Recommendation, id, $"order lines of {DaysCompared} days", lines, recommendation[id].OrderLines);
                comparison.AddSales(Analytics, id, "units ordered", units, analytics[id].Units);
                if (sales.Aggregate((long?)0, (sum, sale) => sum + sale.Net) is { } net)
                {
                    comparison.AddSales(Analytics, id, "net sales", net, analytics[id].NetSales);
                    comparison.AddSales(Forecasting, id, "net sales", net, forecasting[id].NetSales);
                    comparison.AddSales(Profiling, id, "net sales", net, profiling[id].NetSales);
                }

                comparison.Add(Forecasting, Subject.Product, id, "stock", stock, forecasting[id].Stock);
                comparison.Add(Recommendation, Subject.Product, id, "stock", stock, recommendation[id].Stock);
            }
        }
    }

    private async Task<Dictionary<string, Totals>> ReadAsync(
        string service, string[] productIds, DateOnly? from, CancellationToken cancellation) =>
        (await client.PostAsync(service, "/v1/consistency/products", new { productIds, from }, cancellation))
        .Deserialize<Totals[]>(JsonSerializerOptions.Web)!.ToDictionary(totals => totals.ProductId);

    private sealed record Totals(
        string ProductId, long? Units, long? Revenue, long? NetSales, long? OrderLines, int? Stock);
}
