using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Suppliers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>
/// Determines when an order is due and its quantity. Reorder proposals and what-if requests share this rule.
/// </summary>
/// <remarks>Its SQL reads <c>forecasts</c>, <see cref="SupplyStore.Terms"/>, <c>have</c> and <c>pack</c>.</remarks>
internal sealed class OrderQuantityQuery(NpgsqlDataSource database)
{
    /// <summary>
    /// A SQL query for the <c>needed</c> units. A last order can only sell after it arrives, so any shortfall before
    /// then is lost.
    /// </summary>
    public const string Needed = """
        select least(
            case when policy = 'fixed_quantity'
                 then order_quantity * ceil((floor(reorder_point - have) + 1) / order_quantity)
                 when policy = 'once' or sold_until is not null
                 then ceil(order_up_to - greatest(
                     have, (select sum(units) from unnest(point[:forecasts.lead_time_days]) as units)))
                 else ceil(order_up_to - have) end,
            2147483647) as needed
        """;

    /// <summary>A SQL expression for the needed units, rounded up to the minimum quantity and to full packs.</summary>
    public const string Quantity = "least(pack * ceil(greatest(needed, minimum_quantity) / pack), 2147483647)::int";

    /// <summary>A SQL condition that is true if an order is due.</summary>
    public const string IsDue = $"""
        (have <= reorder_point and needed > 0 and (last_day is null or {CanBeBoughtOnce})
            and {ReorderStore.ArrivesInTime})
        """;

    private const string CanBeBoughtOnce = """
        (origin + forecasts.lead_time_days < last_day and not exists (
            select from purchase_orders
            where purchase_orders.product_id = forecasts.product_id and cancelled_at is null
              and placed_at >= last_day_since))
        """;

    /// <summary>
    /// Returns the quantity that would be proposed for an unsaved forecast, or 0 if no order would be due.
    /// </summary>
    /// <param name="plan">Demand and stock levels.</param>
    /// <param name="have">Units on hand and on order.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public Task<int> ReadAsync(ProductForecast plan, long have, CancellationToken cancellation)
    {
        const string Sql = $"""
            select coalesce(max({Quantity}), 0)
            from (select @ProductId::text as product_id, @Origin::date as origin, @Point::float8[] as point,
                         @ReorderPoint::float8 as reorder_point, @OrderUpTo::float8 as order_up_to,
                         @LeadTimeDays::int as lead_time_days, @SoldUntil::date as sold_until) as forecasts
            left join ({SupplyStore.Terms}) as terms using (product_id)
            cross join lateral (select @have::bigint as have, coalesce(pack_size, 1) as pack) as position
            cross join lateral ({Needed}) as missing
            where {IsDue}
            """;

        return database.ExecuteScalarAsync<int>(
            Sql,
            new
            {
                plan.ProductId,
                plan.Origin,
                plan.Point,
                plan.ReorderPoint,
                plan.OrderUpTo,
                plan.LeadTimeDays,
                plan.SoldUntil,
                have,
            },
            cancellation);
    }
}
