using Ecom.Fraud.Decisions;
using Ecom.Fraud.Labels;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Storage.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Cases;

/// <summary>Tells ingestion which orders its connectors must hold in the shop.</summary>
/// <remarks>Ingestion waits for a <see cref="Payments.HoldSignal"/>, so time alone must change no hold.</remarks>
internal static class HeldOrderReader
{
    // A recent verdict is included because ingestion may not have seen its alert while that was open.
    private const string RecentOrders = $"""
        select d.order_id from alerts a
        cross join lateral (select payment_id from alert_payments where alert_id = a.alert_id offset 0) p
        cross join lateral (
            select order_id from decisions where payment_id = p.payment_id and not {DecisionRow.NeverPaid} offset 0) d
        where a.raised_at > @now - interval '30 days' and (a.state = 'open' or a.closed_at > @now - interval '1 day')
        """;

    // A dispute about goods and a case that was closed undecided release nothing.
    private const string IsHeld = $"""
        case when {DecisionRow.NeverPaid} then false
            when label.fraud or alert.state = 'open' then true
            when label.source = 'analyst' or alert.state is null or alert.state = 'dismissed' then false
            else d.decision <> 'Allow' or alert.state = 'confirmed' end
        """;

    public static void MapHeldOrders(this IEndpointRouteBuilder app) => app.MapPost(HeldOrderSearch.Path, FindOrders)
        .WithBodyLimit(BodyLimits.MiB).RequireScope(Scopes.Service).RequireScope(Scopes.Privacy)
        .ExcludeFromDescription();

    private static Task<List<ScreenedOrder>> FindOrders(
        HeldOrderSearch search, NpgsqlDataSource database, TimeProvider clock, CancellationToken cancellation)
    {
        const string Sql = $"""
            select o.order_id, bool_or({IsHeld}) as is_held
            from ({RecentOrders} union select unnest(@ids)) o
            cross join lateral (
                select payment_id, decision, succeeded, step_up from decisions where order_id = o.order_id offset 0) d
            left join lateral (
                select state from alerts
                where alert_id = (select alert_id from alert_payments where payment_id = d.payment_id) offset 0
            ) alert on true
            left join lateral (
                select fraud, source from labels where payment_id = d.payment_id order by {LabelStore.Newest} limit 1
            ) label on true
            group by o.order_id
            """;

        string[] ids = [.. search.OrderIds ?? []];
        return database.QueryAsync<ScreenedOrder>(Sql, new { ids, now = clock.GetUtcNow().UtcDateTime }, cancellation);
    }
}
