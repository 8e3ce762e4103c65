using System.Text.Json;
using Ecom.Recommendation.Experiments;
using Ecom.Storage.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Privacy;

/// <summary>Reads the history of a customer or guest, including the events that they own on their browsers.</summary>
internal sealed class CustomerExportStore(NpgsqlDataSource database)
    : ICustomerExportStore<CustomerExport>
{
    private const string Browsers =
        "@AnonymousIds || @Id || array(select anonymous_id from sign_ins where customer_id = @Id)";

    private const string Visitors = $"('c:' || @Id) || array(select distinct 'a:' || unnest({Browsers}))";
    private const string OfVisitors = $"(visitor = any({Visitors}) or browser = any({Visitors}))";
    private const string Exposures =
        $"unnest({Visitors}) as visitor join exposures on unit = {ExposureStore.UnitOfVisitor}";

    private const string Named = $"""
        coalesce('c:' || customer_id, 'a:' || anonymous_id) as visitor
        where (customer_id = @Id or anonymous_id = any({Browsers}))
        """;

    private static readonly string _sql = $"""
        select json_build_object('customerId', @Id, 'products', array(
            select json_build_object(
                'productId', product_id, 'lastEventAt', last_event(p), 'viewedAt', viewed_at, 'bought', bought,
                'wished', wished, 'inCart', in_cart, 'hidden', hidden, 'rating', rating)
            from visitor_products p
            where {OfVisitors} and {IsOwnHistory("first_event(p)")} and {IsOwnHistory("last_event(p)")}
            order by last_at, product_id
        ), 'orders', array(
            select json_build_object(
                'orderId', order_id, 'placedAt', placed_at, 'productIds', products, 'quantities', quantities,
                'total', total, 'cancelled', cancelled, 'refunds', array(
                    select json_build_object('productIds', r.products, 'quantities', r.quantities, 'total', r.total)
                    from refunds r where r.order_id = o.order_id))
            from bought_orders o
            where {OfVisitors} and {IsOwnHistory("coalesce(placed_at, recorded_at)")}
            order by placed_at, order_id
        ), 'searches', array(
            select json_build_object(case when is_category then 'category' else 'query' end, text, 'at', at)
            from visitor_searches s where {OfVisitors} and {IsOwnHistory("s.at")} order by at
        ), 'controlGroupOrders', array(
            select json_build_object('at', o.at, 'spent', o.spent, 'inControlGroup', arm = 0)
            from {Exposures} join control_group_orders o using (experiment, unit)
            where {IsOwned("o.at")} order by o.at
        ), 'experiments', array(
            select json_build_object(
                'experiment', name, 'arm', body -> 'arms' -> arm ->> 'name', 'firstSeenAt', first_at)
            from {Exposures} join experiments on number = experiment
            where {IsOwned("first_at")} order by first_at
        ), 'rollouts', array(
            select json_build_object('rollout', rollout, 'isNewVersion', is_new_version)
            from unnest({Visitors}) as visitor join rollout_visitors on unit = {ExposureStore.UnitOfVisitor}
        ), 'servedLists', array(
            select json_build_object(
                'recommendationId', answer_id, 'at', served_at, 'placement', placement, 'productIds', shown)
            from answer_samples, {Named} and {IsOwned("served_at")} order by served_at
        ), 'reactions', array(
            select json_build_object(
                'recommendationId', answer_id, 'at', occurred_at, 'kind', kind, 'productId', product_id)
            from outcome_events, {Named} and {IsOwned("occurred_at")} order by occurred_at
        ), 'segment', (
            select name from visitor_segments join segments on number = segment where visitor = 'c:' || @Id
        ))::text
        """;

    public async Task<CustomerExport?> ExportAsync(DataSubject subject, CancellationToken cancellation)
    {
        var json = await database.ExecuteScalarAsync<string>(_sql, subject, cancellation);
        var export = JsonSerializer.Deserialize<CustomerExport>(json!, JsonSerializerOptions.Web);
        return export is (_, [], [], [], [], [], [], [], [], null) ? null : export;
    }

    // A sign-in on a shared browser can have moved a guest's rows to that customer. They still name their browser.
    // Only a request with a period is about such a guest.
    private static string IsOwnHistory(string at) => $"""
        ({IsOwned(at)}
            or (browser = 'a:' || @Id and {at} >= @From and {at} < @Until and (isfinite(@From) or isfinite(@Until))))
        """;

    // Whether the column "visitor" was the person at a time.
    private static string IsOwned(string at) => $"""
        case when visitor like 'c:%' then visitor = 'c:' || @Id
        else substr(visitor, 3) = any(@AnonymousIds) or browser_owner(substr(visitor, 3), {at}) = @Id
            or (visitor = 'a:' || @Id and {at} >= @From and {at} < @Until) end
        """;
}

/// <summary>A customer's history and the recommendations that they got. Each list is oldest first.</summary>
/// <param name="CustomerId">The customer's current id.</param>
/// <param name="Products">What the customer did with each product.</param>
/// <param name="Orders">The orders with their refunds. Totals are in minor units of the order's currency.</param>
/// <param name="Searches">The recent searches and viewed categories.</param>
/// <param name="ControlGroupOrders">The amounts that count for the control group's result, in minor units.</param>
/// <param name="Experiments">The customer's arm in each experiment and in the control group.</param>
/// <param name="Rollouts">The customer's group in the running rollout of a model.</param>
/// <param name="ServedLists">The lists of the last week that were kept as samples.</param>
/// <param name="Reactions">The recent clicks, carts and orders that can be attributed to a list.</param>
/// <param name="Segment">The segment whose popular products the customer gets.</param>
internal sealed record CustomerExport(
    string CustomerId,
    IReadOnlyList<JsonElement> Products,
    IReadOnlyList<JsonElement> Orders,
    IReadOnlyList<JsonElement> Searches,
    IReadOnlyList<JsonElement> ControlGroupOrders,
    IReadOnlyList<JsonElement> Experiments,
    IReadOnlyList<JsonElement> Rollouts,
    IReadOnlyList<JsonElement> ServedLists,
    IReadOnlyList<JsonElement> Reactions,
    string? Segment);
