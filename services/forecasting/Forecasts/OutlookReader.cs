using System.Runtime.CompilerServices;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Reads the demand of the coming year. Products without a forecast are left out.</summary>
internal sealed class OutlookReader(NpgsqlDataSource database)
{
    private const int BatchSize = 500;

    /// <summary>Reads one batch of products in the connection's open transaction.</summary>
    public static async Task<Dictionary<string, ProductOutlook>> ReadAsync(
        NpgsqlConnection connection, string[] productIds, CancellationToken cancellation)
    {
        const string Sql = """
            select product_id, origin, price_ratios, list_ratios, daily_units, dispersion, level_variance,
                   drift_variance, tails, economic_days
            from forecasts join outlooks using (product_id, forecasted_at)
            where product_id = any(@productIds)
            """;

        var rows = await connection.QueryAsync<OutlookRow>(Sql, new { productIds }, cancellation);
        return rows.ToDictionary(row => row.ProductId, row => row.ToOutlook());
    }

    /// <summary>Reads one batch of products.</summary>
    public async Task<Dictionary<string, ProductOutlook>> ReadAsync(string[] productIds, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await ReadAsync(connection, productIds, cancellation);
    }

    /// <summary>Reads any number of products, in no particular order, with one batch in memory at a time.</summary>
    public async IAsyncEnumerable<ProductOutlook> StreamAsync(
        IEnumerable<string> productIds, [EnumeratorCancellation] CancellationToken cancellation)
    {
        foreach (var batch in productIds.Chunk(BatchSize))
        {
            foreach (var outlook in (await ReadAsync(batch, cancellation)).Values)
            {
                yield return outlook;
            }
        }
    }

    private sealed record OutlookRow
    {
        public required string ProductId { get; init; }

        public required DateOnly Origin { get; init; }

        public double[]? PriceRatios { get; init; }

        public double[]? ListRatios { get; init; }

        public required float[] DailyUnits { get; init; }

        public double Dispersion { get; init; }

        public double LevelVariance { get; init; }

        public double DriftVariance { get; init; }

        public double[]? Tails { get; init; }

        public int? EconomicDays { get; init; }

        public ProductOutlook ToOutlook() => new(ProductId, Origin, Read())
        {
            EconomicDays = EconomicDays,
            PriceRatios = new DailyRatios(PriceRatios),
            ListRatios = new DailyRatios(ListRatios),
        };

        private DemandOutlook Read() => new(DailyUnits, Dispersion, LevelVariance, DriftVariance)
        {
            Tails = Tails is [var lower, var upper, var safety] ? new(lower, upper, safety) : DemandTails.Normal,
        };
    }
}
