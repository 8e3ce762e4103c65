using System.Text.Json;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Writes forecasts to the tables <c>forecasts</c> and <c>outlooks</c>.</summary>
internal static class ForecastWriter
{
    private const string Forecast = """
        origin, method, point, low80, high80, low95, high95, backtests, history_days, next28_days, safety_stock,
        reorder_point, order_up_to, lead_time_days, service_level, units_set_aside, forecasted_at, run_id,
        price_ratios, total_low80, total_high80, total_low95, total_high95, elasticity, elasticity_deviation,
        elasticity_own_share, expected_price, list_ratios, total_errors, advertising, sold_until, orders_set_aside,
        fixed_method, units_today
        """;

    private const string Outlook = """
        forecasted_at, daily_units, dispersion, level_variance, drift_variance, economic_days, group_share,
        launch_weight, season, change_kinds, change_warning, tails, explanation
        """;

    // A forecast replaces the product's previous one.
    private const string Save = $"""
        insert into forecasts (product_id, {Forecast})
        select product_id, {Forecast} from json_populate_recordset(null::forecasts, @rows::json)
        on conflict (product_id) do update set ({Forecast}) = (select {Forecast} from (select excluded.*) as sent);

        insert into outlooks (product_id, {Outlook})
        select product_id, {Outlook} from json_populate_recordset(null::outlooks, @outlooks::json)
        on conflict (product_id) do update set ({Outlook}) = (select {Outlook} from (select excluded.*) as sent)
        """;

    /// <summary>Saves forecasts in the connection's open transaction.</summary>
    public static Task SaveAsync(
        NpgsqlConnection connection, IReadOnlyList<ProductForecast> forecasts, CancellationToken cancellation)
    {
        var rows = JsonRows.Serialize(forecasts.Select(one => new
        {
            one.ProductId, one.Origin, one.Method, one.FixedMethod, one.ForecastedAt, one.RunId, one.HistoryDays,
            one.Point, one.Low80, one.High80, one.Low95, one.High95, one.UnitsToday, one.UnitsSetAside,
            one.Next28Days, one.TotalLow80, one.TotalHigh80, one.TotalLow95, one.TotalHigh95, one.TotalErrors,
            one.SafetyStock, one.ReorderPoint, one.OrderUpTo, one.LeadTimeDays, one.ServiceLevel, one.SoldUntil,
            one.Elasticity, one.ElasticityDeviation, one.ElasticityOwnShare, one.ExpectedPrice, one.Advertising,
            PriceRatios = new DailyRatios(one.PriceRatios).Trim(one.Point.Length),
            ListRatios = new DailyRatios(one.ListRatios).Trim(one.Point.Length),
            Backtests = ToColumn(one.Backtests),
            OrdersSetAside = JsonElement.Parse(one.OrdersSetAside ?? "null"),
        }));
        var outlooks = JsonRows.Serialize(forecasts.Where(one => one.Outlook is not null).Select(one => new
        {
            one.ProductId, one.ForecastedAt, one.EconomicDays, one.ChangeKinds, one.ChangeWarning, one.GroupShare,
            one.LaunchWeight, one.Outlook!.Dispersion, one.Outlook.LevelVariance, one.Outlook.DriftVariance,
            DailyUnits = one.Outlook.Units,
            Tails = new[] { one.Outlook.Tails.Lower, one.Outlook.Tails.Upper, one.Outlook.Tails.Safety },
            Season = ToColumn(one.Season),
            Explanation = ToColumn(one.Explanation),
        }));
        return connection.ExecuteAsync(Save, new { rows, outlooks }, cancellation);
    }

    // The names inside a column of JSON are in camel case, unlike those of the columns.
    private static JsonElement ToColumn<T>(T value) =>
        JsonSerializer.SerializeToElement(value, JsonSerializerOptions.Web);
}
