using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Writes forecasts to the tables <c>forecasts</c> and <c>outlooks</c>.</summary>
internal static class ForecastWriter
{
    // A forecast replaces the product's previous one.
    private const string Save = """
        insert into forecasts (product_id, origin, method, point, low80, high80, low95, high95, backtests,
            history_days, next28_days, safety_stock, reorder_point, order_up_to, lead_time_days,
            service_level, units_set_aside, forecasted_at, run_id, price_ratios, total_low80, total_high80,
            total_low95, total_high95, elasticity, elasticity_deviation, elasticity_own_share, expected_price,
            list_ratios, total_errors, advertising, sold_until, orders_set_aside, fixed_method, units_today)
        values (@ProductId, @Origin, @Method, @Point, @Low80, @High80, @Low95, @High95, @Backtests::jsonb,
            @HistoryDays, @Next28Days, @SafetyStock, @ReorderPoint, @OrderUpTo, @LeadTimeDays,
            @ServiceLevel, @UnitsSetAside, @ForecastedAt, @RunId, @PriceRatios, @TotalLow80, @TotalHigh80,
            @TotalLow95, @TotalHigh95, @Elasticity, @ElasticityDeviation, @ElasticityOwnShare, @ExpectedPrice,
            @ListRatios, @TotalErrors, @Advertising, @SoldUntil, @OrdersSetAside::jsonb, @FixedMethod, @UnitsToday)
        on conflict (product_id) do update
        set origin = excluded.origin, method = excluded.method, point = excluded.point, low80 = excluded.low80,
            high80 = excluded.high80, low95 = excluded.low95, high95 = excluded.high95,
            backtests = excluded.backtests, history_days = excluded.history_days,
            next28_days = excluded.next28_days, safety_stock = excluded.safety_stock,
            reorder_point = excluded.reorder_point, order_up_to = excluded.order_up_to,
            lead_time_days = excluded.lead_time_days, service_level = excluded.service_level,
            units_set_aside = excluded.units_set_aside, orders_set_aside = excluded.orders_set_aside,
            forecasted_at = excluded.forecasted_at, run_id = excluded.run_id,
            price_ratios = excluded.price_ratios, total_low80 = excluded.total_low80,
            total_high80 = excluded.total_high80, total_low95 = excluded.total_low95,
            total_high95 = excluded.total_high95, elasticity = excluded.elasticity,
            elasticity_deviation = excluded.elasticity_deviation,
            elasticity_own_share = excluded.elasticity_own_share, expected_price = excluded.expected_price,
            list_ratios = excluded.list_ratios, total_errors = excluded.total_errors,
            advertising = excluded.advertising, sold_until = excluded.sold_until,
            fixed_method = excluded.fixed_method, units_today = excluded.units_today
        """;

    private const string SaveOutlook = """
        insert into outlooks (
            product_id, forecasted_at, daily_units, dispersion, level_variance, drift_variance, economic_days,
            group_share, launch_weight, season, change_kinds, change_warning, tails, explanation)
        values (@ProductId, @ForecastedAt, @Units, @Dispersion, @LevelVariance, @DriftVariance, @EconomicDays,
            @GroupShare, @LaunchWeight, @Season::jsonb, @ChangeKinds, @ChangeWarning, @Tails, @Explanation::jsonb)
        on conflict (product_id) do update
        set forecasted_at = excluded.forecasted_at, daily_units = excluded.daily_units,
            dispersion = excluded.dispersion, level_variance = excluded.level_variance,
            drift_variance = excluded.drift_variance, economic_days = excluded.economic_days,
            change_kinds = excluded.change_kinds, change_warning = excluded.change_warning, tails = excluded.tails,
            group_share = excluded.group_share, launch_weight = excluded.launch_weight, season = excluded.season,
            explanation = excluded.explanation
        """;

    /// <summary>Saves forecasts in the connection's open transaction.</summary>
    public static async Task SaveAsync(
        NpgsqlConnection connection, IReadOnlyList<ProductForecast> forecasts, CancellationToken cancellation)
    {
        var trimmed = forecasts.Select(forecast => forecast with
        {
            PriceRatios = new DailyRatios(forecast.PriceRatios).Trim(forecast.Point.Length),
            ListRatios = new DailyRatios(forecast.ListRatios).Trim(forecast.Point.Length),
        });
        var outlooks = forecasts.Where(forecast => forecast.Outlook is not null).Select(forecast => new
        {
            forecast.ProductId,
            forecast.ForecastedAt,
            forecast.Outlook!.Units,
            forecast.Outlook.Dispersion,
            forecast.Outlook.LevelVariance,
            forecast.Outlook.DriftVariance,
            Tails = new[] { forecast.Outlook.Tails.Lower, forecast.Outlook.Tails.Upper, forecast.Outlook.Tails.Safety },
            forecast.EconomicDays,
            forecast.ChangeKinds,
            forecast.ChangeWarning,
            forecast.GroupShare,
            forecast.LaunchWeight,
            forecast.Season,
            forecast.Explanation,
        });
        await connection.ExecuteAsync(Save, trimmed.ToArray(), cancellation);
        await connection.ExecuteAsync(SaveOutlook, outlooks.ToArray(), cancellation);
    }
}
