using Ecom.Contracts.Forecasts;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>Opens, revises and withdraws proposals in an open transaction, and returns their messages.</summary>
internal static class ProposalWriter
{
    private const string Revised = """
        quantity, needed, stock, under_way, late, safety_stock, reorder_point, order_up_to, lead_time_days,
        service_level, days_to_last, lasts_until, last_day
        """;

    private const string Projected = """
        back_orders, runs_out_on, order_by, units_lost, bridges_until, expected_demand, expected_returns, order_on,
        safety_stock_limited, revised_on
        """;

    // A proposal that was withdrawn earlier on the same day is reopened.
    private const string Save = $"""
        with saved as (
            insert into reorder_proposals as stored (proposal_id, product_id, state, proposed_at, {Revised})
            select proposal_id, product_id, 'open', @now, {Revised}
            from jsonb_populate_recordset(null::reorder_proposals, @rows::jsonb)
            on conflict (proposal_id) do update
            set ({Revised}) = (select {Revised} from (select excluded.*) as sent), state = 'open', decided_at = null,
                announced_quantity = case when stored.state = 'open' then stored.announced_quantity else 0 end
            where stored.state in ('open', 'no_longer_due')
            returning proposal_id
        )
        insert into proposal_projections (proposal_id, {Projected})
        select proposal_id, {Projected}
        from jsonb_populate_recordset(null::proposal_projections, @rows::jsonb)
        join saved using (proposal_id)
        on conflict (proposal_id) do update
        set ({Projected}) = (select {Projected} from (select excluded.*) as sent)
        """;

    /// <summary>
    /// Saves open proposals. Every sale changes a quantity slightly, so only changes of a tenth have a message.
    /// </summary>
    public static async Task<List<OutboxMessage>> SaveAsync(
        NpgsqlConnection connection, ReorderProposal[] proposals, DateTimeOffset now, CancellationToken cancellation)
    {
        const string Announce = """
            update reorder_proposals set announced_quantity = quantity
            where proposal_id = any(@ids) and state = 'open'
              and 10 * abs(quantity::bigint - announced_quantity) >= greatest(announced_quantity, 1)
            returning *
            """;

        var rows = JsonRows.Serialize(proposals.Select(one => new
        {
            one.ProposalId,
            one.ProductId,
            one.Quantity,
            one.Needed,
            one.Stock,
            one.UnderWay,
            one.Late,
            one.SafetyStock,
            one.SafetyStockLimited,
            one.ReorderPoint,
            one.OrderUpTo,
            one.LeadTimeDays,
            one.ServiceLevel,
            one.DaysToLast,
            one.LastsUntil,
            one.LastDay,
            one.BackOrders,
            one.RunsOutOn,
            one.OrderBy,
            one.UnitsLost,
            one.BridgesUntil,
            one.ExpectedDemand,
            one.ExpectedReturns,
            one.OrderOn,
            one.RevisedOn,
        }));
        await connection.ExecuteAsync(Save, new { rows, now }, cancellation);
        var changed = await connection.QueryAsync<ReorderProposal>(
            Announce, new { ids = Array.ConvertAll(proposals, one => one.ProposalId) }, cancellation);
        return changed.ConvertAll(proposal => ToMessage(proposal, now));
    }

    /// <summary>Withdraws the open proposals of products, and records what their reviews found.</summary>
    public static async Task<List<OutboxMessage>> WithdrawAsync(
        NpgsqlConnection connection,
        string[] productIds,
        IReadOnlyDictionary<string, StockReview> reviews,
        DateTimeOffset now,
        CancellationToken cancellation)
    {
        const string Sql = """
            with withdrawn as (
                update reorder_proposals
                set state = 'no_longer_due', decided_at = @now, withdrawn_stock = known.stock,
                    withdrawn_under_way = known.under_way, withdrawn_due_at = due_at, withdrawn_on_sale = is_stocked
                from jsonb_to_recordset(@rows::jsonb)
                    as known (id text, stock int, under_way int, due_at int, is_stocked boolean, cause text)
                where product_id = any(@productIds) and product_id = known.id and state = 'open'
                returning reorder_proposals.*, cause
            ), explained as (
                insert into proposal_projections (proposal_id, back_orders, units_lost, withdrawn_because)
                select proposal_id, 0, 0, cause from withdrawn
                on conflict (proposal_id) do update set withdrawn_because = excluded.withdrawn_because
            )
            select * from withdrawn
            """;

        var rows = JsonRows.Serialize(
            from id in productIds
            let review = reviews.GetValueOrDefault(id)
            select new
            {
                id,
                review?.Product.Stock,
                UnderWay = review?.Product.OnOrder,
                review?.Product.IsStocked,
                Cause = review switch
                {
                    { Product.IsRestocked: false } => "not_restocked",
                    { Order.CanWait: true } => "can_wait",
                    _ => null,
                },
                DueAt = review is { Order.Levels.OrderUpTo: > 0 } or { YearDemand: >= StockPath.MinUnits }
                    ? ReorderReason.DueAt(review.Order.Levels.ReorderPoint, review.Order.Levels.OrderUpTo)
                    : (int?)null,
            });
        var withdrawn = await connection.QueryAsync<ReorderProposal>(Sql, new { rows, productIds, now }, cancellation);
        return withdrawn.ConvertAll(proposal => ToWithdrawal(proposal, now));
    }

    private static OutboxMessage ToMessage(ReorderProposal proposal, DateTimeOffset now) => new(
        Guid.CreateVersion7(),
        new ReorderRecommended
        {
            ProposalId = proposal.ProposalId,
            ProductId = proposal.ProductId,
            Quantity = proposal.Quantity,
            Stock = proposal.Stock,
            ReorderPoint = proposal.ReorderPoint,
            LeadTimeDays = proposal.LeadTimeDays,
            ServiceLevel = proposal.ServiceLevel,
            RecommendedAt = now,
        });

    private static OutboxMessage ToWithdrawal(ReorderProposal proposal, DateTimeOffset now) => new(
        Guid.CreateVersion7(),
        new ReorderWithdrawn
        {
            ProposalId = proposal.ProposalId,
            ProductId = proposal.ProductId,
            WithdrawnAt = now,
        });
}
