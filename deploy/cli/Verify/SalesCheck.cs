using Ecom.Cli.Infrastructure;
using Npgsql;

namespace Ecom.Cli.Verify;

/// <summary>
/// Compares the sales and stock in forecasting, recommendation and analytics with the log. It reads their tables,
/// because their APIs expose only derived values.
/// </summary>
/// <param name="instance">The instance. Each table is read with the credentials of its service.</param>
/// <param name="truth">The expected values from the log.</param>
/// <param name="comparison">Receives each compared value.</param>
/// <param name="clock">The time.</param>
internal sealed class SalesCheck(
    InstanceDirectory instance, ShopTruth truth, Comparison comparison, TimeProvider clock)
{
    private const string Forecasting = "forecasting";
    private const string Recommendation = "recommendation";
    private const string Analytics = "analytics";

    // Recommendation keeps a year.
    private const int DaysCompared = 360;

    public async Task CompareAsync(Selection selection, CancellationToken cancellation)
    {
        const string Sales = """
            select product_id, sum(units)::float8, sum(revenue)::float8 from order_lines
            where product_id = any($1) group by product_id
            """;
        const string Stock = "select product_id, stock::float8, 0::float8 from products where product_id = any($1)";

        // Forecasting lowers the stock by what was sold since the shop sent it.
        const string Known =
            "select product_id, told_stock::float8, 0::float8 from products where product_id = any($1)";
        const string Days = """
            select product_id, sum(orders)::float8, 0::float8 from product_days
            where product_id = any($1) and day >= $2 group by product_id
            """;
        const string Ordered = """
            select product_id, sum(units)::float8, 0::float8 from sale_lines
            where product_id = any($1) and kind = 'order' group by product_id
            """;

        var since = DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime).AddDays(-DaysCompared);
        var sinceMs = new DateTimeOffset(since, default, default).ToUnixTimeMilliseconds();
        string[] products = [.. selection.Products];
        var sales = await ReadAsync(Forecasting, Sales, [products], cancellation);
        var days = await ReadAsync(Recommendation, Days, [products, since], cancellation);
        var forecasted = await ReadAsync(Forecasting, Known, [products], cancellation);
        var recommended = await ReadAsync(Recommendation, Stock, [products], cancellation);
        var ordered = await ReadAsync(Analytics, Ordered, [products], cancellation);
        foreach (var id in products)
        {
            var product = truth.Products[id];
            var (units, revenue) = sales.GetValueOrDefault(id, (0, 0));
            comparison.AddSales(Forecasting, id, "units sold", product.Sales.Sum(sale => sale.Units), units);
            comparison.AddSales(Forecasting, id, "revenue", product.Sales.Sum(sale => sale.Revenue), revenue);
            comparison.AddSales(
                Recommendation,
                id,
                $"order lines of {DaysCompared} days",
                product.Sales.Count(sale => sale.AtMs >= sinceMs),
                days.GetValueOrDefault(id, (0, 0)).First);
            comparison.AddSales(
                Analytics,
                id,
                "units ordered",
                product.Sales.Sum(sale => sale.Units),
                ordered.GetValueOrDefault(id, (0, 0)).First);
            CompareStock(Forecasting, forecasted);
            CompareStock(Recommendation, recommended);

            void CompareStock(string service, Dictionary<string, (double? First, double?)> actual) =>
                comparison.Add(
                    service, Subject.Product, id, "stock", product.Stock, actual.GetValueOrDefault(id).First);
        }
    }

    /// <summary>Returns whether any customer has been erased from the log.</summary>
    public static async Task<bool> HasErasedAsync(InstanceDirectory instance, CancellationToken cancellation)
    {
        await using var connection = new NpgsqlConnection(GetConnectionString(instance, "ingestion"));
        await connection.OpenAsync(cancellation);
        await using var command = new NpgsqlCommand("select exists (select from erased_ids)", connection);
        return (bool)(await command.ExecuteScalarAsync(cancellation))!;
    }

    private async Task<Dictionary<string, (double? First, double? Second)>> ReadAsync(
        string service, string sql, object[] parameters, CancellationToken cancellation)
    {
        await using var connection = new NpgsqlConnection(GetConnectionString(instance, service));
        await connection.OpenAsync(cancellation);
        await using var command = new NpgsqlCommand(sql, connection);
        foreach (var parameter in parameters)
        {
            command.Parameters.Add(new NpgsqlParameter { Value = parameter });
        }

        await using var reader = await command.ExecuteReaderAsync(cancellation);
        var rows = new Dictionary<string, (double?, double?)>();
        while (await reader.ReadAsync(cancellation))
        {
            rows[reader.GetString(0)] = (Number(1), Number(2));
        }

        return rows;

        double? Number(int column) => reader.IsDBNull(column) ? null : reader.GetDouble(column);
    }

    /// <summary>Returns the PostgreSQL connection string of a running service.</summary>
    internal static string GetConnectionString(InstanceDirectory instance, string service) =>
        instance.Processes.Find(service) is { } process
        && InstanceProcesses.GetEnvironment(process).TryGetValue("ConnectionStrings__Postgres", out var found)
            ? found
            : throw new SetupException($"{service} does not run here. Run ./ecom up.");
}
