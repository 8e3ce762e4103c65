using Ecom.Forecasting.Api;
using Ecom.Forecasting.Purchasing;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>Lists reorder proposals and stores the decisions on them.</summary>
internal sealed class ProposalStore(NpgsqlDataSource database, PurchaseStore purchases, Shop shop, TimeProvider clock)
{
    /// <summary>An SQL expression on an open proposal. It is null without a price.</summary>
    public const string RevenueAtRisk =
        "(select revenue_at_risk from stock_summaries where product_id = reorder_proposals.product_id)";

    public const string NetRevenueAtRisk = """
        (select coalesce(net_revenue_at_risk, revenue_at_risk) from stock_summaries
         where product_id = reorder_proposals.product_id)
        """;

    private const string OrderState = """
        case when cancelled_at is not null then 'cancelled'
             when received_quantity >= purchase_orders.quantity then 'received'
             when received_quantity > 0 then 'partly_received'
             else 'placed' end
        """;

    private const string OrderNumber = """
        (select number from purchase_order_lines join purchase_order_headers using (header_id)
         where order_id = purchase_orders.order_id)
        """;

    private const string Proposals = $"""
        proposals as (
            select reorder_proposals.*, products.name, coalesce(purchase_orders.supplier, supply.supplier) as supplier,
                   nullif(forecasts.units_set_aside, 0) as units_set_aside,
                   purchase_orders.quantity as ordered_quantity, expected_at,
                   {OrderNumber} as order_number,
                   case when order_id is null then coalesce(supply.unit_cost, products.cost)
                        else purchase_orders.unit_cost end as unit_cost,
                   coalesce(received_quantity, 0) as received_quantity,
                   case when order_id is not null then {OrderState} end as order_state,
                   coalesce(projected.back_orders, 0) as back_orders, runs_out_on, order_by, units_lost, bridges_until,
                   expected_demand, expected_returns, order_on, revised_on, withdrawn_because,
                   coalesce(safety_stock_limited, false) as safety_stock_limited,
                   group_id as "group", coalesce(group_name, group_id) as group_name,
                   (select string_agg(value, ' / ' order by key) from jsonb_each_text(options)) as variant,
                   case when state = 'open' then {RevenueAtRisk} end as revenue_at_risk,
                   case when state = 'open' then {NetRevenueAtRisk} end as net_revenue_at_risk
            from reorder_proposals
            left join proposal_projections as projected using (proposal_id)
            left join products using (product_id)
            left join forecasts using (product_id)
            left join supply using (product_id)
            left join purchase_orders on order_id = proposal_id
        )
        """;

    private const string Accept = $"""
        with accepted as (
            update reorder_proposals
            set state = 'accepted', decided_at = coalesce(decided_at, @now), decided_by = coalesce(decided_by, @by)
            where proposal_id = @orderId and state in ('open', 'accepted')
            returning *
        )
        insert into purchase_orders as placed (order_id, product_id, supplier, unit_cost, quantity, placed_at,
            placed_by, expected_at)
        select proposal_id, product_id, supplier, coalesce(unit_cost, cost), coalesce(@Quantity, quantity), @now,
               @by, coalesce(@ExpectedAt, @now + make_interval(days => accepted.lead_time_days))
        from accepted
        left join products using (product_id)
        left join ({SupplyStore.Terms}) as terms using (product_id)
        on conflict (order_id) do update
        set quantity = coalesce(@Quantity, placed.quantity), expected_at = coalesce(@ExpectedAt, placed.expected_at)
        where placed.cancelled_at is null and (@Quantity is null or placed.received_quantity <= @Quantity)
        """;

    private const string Read = $"with {Proposals} select * from proposals where proposal_id = any(@ids)";

    public static SortFields<string> SortFields { get; } = new(
        ("revenueAtRisk", "revenue_at_risk"),
        ("netRevenueAtRisk", "net_revenue_at_risk"),
        ("name", "lower(name)"),
        ("stock", "stock"),
        ("runsOutOn", "runs_out_on"),
        ("orderBy", "order_by"),
        ("quantity", "quantity"),
        ("value", "unit_cost::numeric * coalesce(ordered_quantity, quantity)"));

    /// <summary>Returns a page of proposals, by default newest first.</summary>
    public async Task<IReadOnlyList<ReorderProposal>> ReadAsync(
        StockFilter filter, int skip, int count, CancellationToken cancellation)
    {
        var page = await database.QueryAsync<ReorderProposal>(
            $"""
            with {Proposals}
            select * from proposals where {StockFilter.Matches}
            order by {(filter.Sort is { } sort ? SortFields.ToSql(sort) : "proposed_at desc")}, product_id, proposal_id
            offset @skip limit @count
            """,
            new { filter.State, filter.Supplier, filter.Search, skip, count },
            cancellation);
        return await ExplainAsync(page, cancellation);
    }

    public Task<long> CountAsync(StockFilter filter, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<long>(
            $"with {Proposals} select count(*) from proposals where {StockFilter.Matches}", filter, cancellation);

    /// <returns>Null if the proposal does not exist.</returns>
    public async Task<ReorderProposal?> FindAsync(Guid proposalId, CancellationToken cancellation)
    {
        var found = await database.QueryAsync<ReorderProposal>(Read, new { ids = new[] { proposalId } }, cancellation);
        return (await ExplainAsync(found, cancellation)).SingleOrDefault();
    }

    /// <summary>Accepts an open proposal. Accepting it again changes its quantity or expected day.</summary>
    /// <returns>The current proposal, or null if it does not exist.</returns>
    public async Task<ReorderProposal?> AcceptAsync(AcceptedProposal order, string by, CancellationToken cancellation)
    {
        await purchases.ChangeLineAsync(order.ProposalId, Accept, GetArguments(order, by), cancellation);
        return await FindAsync(order.ProposalId, cancellation);
    }

    /// <summary>Records the total units received, unless the order was cancelled or is for fewer units.</summary>
    /// <returns>The current proposal, or null if it does not exist.</returns>
    public async Task<ReorderProposal?> ReceiveAsync(Guid orderId, int quantity, CancellationToken cancellation)
    {
        const string Sql = """
            update purchase_orders set received_quantity = @quantity, received_at = @now
            where order_id = @orderId and cancelled_at is null and quantity >= @quantity
              and received_quantity <> @quantity
            """;

        await purchases.ChangeLineAsync(orderId, Sql, new { orderId, quantity, now = clock.GetUtcNow() }, cancellation);
        return await FindAsync(orderId, cancellation);
    }

    /// <summary>Accepts the proposals if all of them exist and are open, and otherwise none.</summary>
    /// <returns>Whether they were accepted, and the current state of those that exist.</returns>
    public async Task<(bool IsAccepted, List<ReorderProposal> Proposals)> AcceptAllAsync(
        AcceptProposalsRequest sent, string by, CancellationToken cancellation)
    {
        var orders = sent.Proposals;
        var key = new { ids = orders.Select(order => order.ProposalId).ToArray() };
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await PurchaseStore.LockAsync(connection, cancellation);

        // Row locks could deadlock with a revision, which updates the same rows in another order.
        await connection.ExecuteAsync("lock table reorder_proposals in exclusive mode", null, cancellation);
        var before = await connection.QueryAsync<ReorderProposal>(Read, key, cancellation);
        if (before.Count(proposal => proposal.State == "open") < orders.Count)
        {
            return (false, before);
        }

        foreach (var order in orders)
        {
            await connection.ExecuteAsync(Accept, GetArguments(order, by), cancellation);
        }

        await purchases.GroupLinesAsync(connection, key.ids, sent.DeliveryAddress, sent.Note, cancellation);
        var after = await connection.QueryAsync<ReorderProposal>(Read, key, cancellation);
        await connection.CommitAsync(cancellation);
        await connection.CloseAsync();
        return (true, await ExplainAsync(after, cancellation));
    }

    /// <summary>Dismisses an open proposal. Dismissing it again changes nothing.</summary>
    /// <returns>The current proposal, or null if it does not exist.</returns>
    public async Task<ReorderProposal?> DismissAsync(Guid proposalId, string by, CancellationToken cancellation)
    {
        const string Sql = """
            update reorder_proposals set state = 'dismissed', decided_at = @now, decided_by = @by
            where proposal_id = @proposalId and state = 'open'
            """;

        var row = new AuditedRow(
            $"reorder-proposal:{proposalId}",
            "select product_id, quantity, state from reorder_proposals where proposal_id = @proposalId");
        await row.ChangeAsync(database, Sql, new { proposalId, by, now = clock.GetUtcNow() }, cancellation);
        return await FindAsync(proposalId, cancellation);
    }

    // Adds the reasons and the past sales.
    private async Task<List<ReorderProposal>> ExplainAsync(List<ReorderProposal> rows, CancellationToken cancellation)
    {
        const string Sql = """
            select product_id, coalesce(sum(units) filter (where day > @today::date - @RecentDays), 0), sum(units)
            from demand_lines as line
            where product_id = any(@ids) and day > @today::date - 365
              and not exists (select from cancelled_orders where order_id = line.order_id)
            group by product_id
            """;

        var ids = rows.Select(row => row.ProductId).ToArray();
        var wanted = new { ids, today = shop.GetDay(clock.GetUtcNow()), ProductStock.RecentDays };
        var sales = (await database.QueryAsync<(string Id, long Weeks, long Year)>(Sql, wanted, cancellation))
            .ToDictionary(sold => sold.Id);
        return rows.ConvertAll(row => row with
        {
            Reason = ReorderReason.Describe(row),
            Sold56Days = int.CreateSaturating(sales.GetValueOrDefault(row.ProductId).Weeks),
            Sold365Days = int.CreateSaturating(sales.GetValueOrDefault(row.ProductId).Year),
        });
    }

    private object GetArguments(AcceptedProposal order, string by) => new
    {
        orderId = order.ProposalId,
        order.Quantity,
        ExpectedAt = order.ExpectedAt?.ToUniversalTime(),
        by,
        now = clock.GetUtcNow(),
    };
}
