using System.Security.Cryptography;
using System.Text;
using Dapper;
using Ecom.Contracts.Forecasts;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>Creates, revises and withdraws proposals in the table <c>reorder_proposals</c>.</summary>
internal sealed class ReorderStore(NpgsqlDataSource database, Outbox outbox, IOptions<ForecastingOptions> options)
{
    /// <summary>
    /// A SQL condition that is true if an order placed now arrives before the catalogue withdraws the product.
    /// </summary>
    public const string ArrivesInTime = "(sold_until is null or origin + forecasts.lead_time_days < sold_until)";

    // The orders that are due, based on the newest forecast, the stock and the units on order.
    private const string Due = $"""
        with {PurchaseOrderStore.Ordered}, due as (
            select product_id, stock, coalesce(units, 0)::int as under_way, coalesce(late, 0)::int as late, needed::int,
                   {OrderQuantityQuery.Quantity} as quantity,
                   safety_stock, reorder_point, order_up_to, forecasts.lead_time_days, forecasts.service_level,
                   forecasts.lead_time_days + @ReviewDays as days_to_last,
                   coalesce(last_day, sold_until) as last_day, origin, point
            from forecasts
            join products using (product_id)
            left join ({SupplyStore.Terms}) as terms using (product_id)
            left join ordered using (product_id)
            cross join lateral (select stock + coalesce(units, 0) as have, coalesce(pack_size, 1) as pack) as position
            cross join lateral ({OrderQuantityQuery.Needed}) as missing
            where {StockStore.OnSale} and {OrderQuantityQuery.IsDue}
        )
        """;

    // The last day on which the stock, the units on order and this order cover the forecast. Days beyond the horizon
    // use the mean demand. If the stock runs out before the order arrives, the demand in between is lost.
    private const string LastsUntil = """
        (select due.origin + floor(least(
                coalesce(
                    min(day) filter (where total > have) - 1,
                    count(*) * (max(have) / nullif(max(total), 0))),
                3650))::int
         from (select day, sum(units) over (order by day) as total,
                      greatest(
                          due.stock::float8 + due.under_way,
                          sum(units) filter (where day <= due.lead_time_days) over ()) + due.quantity as have
               from unnest(due.point) with ordinality as ahead (units, day)) as days)
        """;

    /// <summary>
    /// Updates the proposals from stock and forecasts. It withdraws those that are no longer due, revises the open
    /// ones, and proposes an order for every other due product unless one was dismissed within a day. It publishes
    /// proposals that are new, withdrawn or changed by at least a tenth.
    /// </summary>
    /// <returns>The number of new or changed proposals published.</returns>
    public async Task<int> ReviseAsync(DateTimeOffset now, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);

        // Runs first, so that a change that commits later leaves its row for the next revision.
        await connection.ExecuteAsync("delete from reorder_changes", null, cancellation);
        var withdrawn = await WithdrawAsync(connection, now, cancellation);
        await ReviseOpenAsync(connection, now, cancellation);
        await ProposeAsync(connection, now, cancellation);
        var changed = await ReadChangedAsync(connection, cancellation);
        await outbox.AddAsync(
            connection,
            [
                .. withdrawn.Select(proposal => ToWithdrawal(proposal, now)),
                .. changed.Select(proposal => ToMessage(proposal, now)),
            ],
            cancellation);
        await transaction.CommitAsync(cancellation);
        return changed.Count;
    }

    /// <summary>Whether a row that proposals depend on was written since any replica last revised them.</summary>
    public Task<bool> HasChangesAsync(CancellationToken cancellation) =>
        database.ExecuteScalarAsync<bool>("select exists (select from reorder_changes)", null, cancellation);

    private async Task<List<ReorderProposal>> WithdrawAsync(
        NpgsqlConnection connection, DateTimeOffset now, CancellationToken cancellation)
    {
        const string Sql = $"""
            {Due}, known as (
                select proposal_id, products.stock, units,
                       case when forecasts.order_up_to > 0
                            then least(floor(forecasts.reorder_point), ceil(forecasts.order_up_to) - 1) end as due_at,
                       {StockStore.OnSale} as on_sale
                from reorder_proposals
                left join products using (product_id)
                left join forecasts using (product_id)
                left join ordered using (product_id)
                where state = 'open' and product_id not in (select product_id from due)
            )
            update reorder_proposals
            set state = 'no_longer_due', decided_at = @now, withdrawn_stock = known.stock,
                withdrawn_under_way = coalesce(units, 0), withdrawn_due_at = due_at, withdrawn_on_sale = on_sale
            from known
            where reorder_proposals.proposal_id = known.proposal_id and state = 'open'
            returning reorder_proposals.*
            """;

        return await connection.QueryAsync<ReorderProposal>(Sql, new { now, options.Value.ReviewDays }, cancellation);
    }

    private Task ReviseOpenAsync(
        NpgsqlConnection connection, DateTimeOffset now, CancellationToken cancellation)
    {
        const string Sql = $"""
            {Due}
            update reorder_proposals as open
            set quantity = due.quantity, needed = due.needed, stock = due.stock, under_way = due.under_way,
                late = due.late, safety_stock = due.safety_stock, reorder_point = due.reorder_point,
                order_up_to = due.order_up_to, lead_time_days = due.lead_time_days, service_level = due.service_level,
                days_to_last = due.days_to_last, last_day = due.last_day, lasts_until = {LastsUntil}
            from due
            where open.product_id = due.product_id and state = 'open'
              and (open.quantity, open.stock, open.under_way, open.late, open.reorder_point, open.order_up_to,
                      open.days_to_last)
                  is distinct from (due.quantity, due.stock, due.under_way, due.late, due.reorder_point,
                      due.order_up_to, due.days_to_last)
            """;

        return connection.ExecuteAsync(Sql, new { now, options.Value.ReviewDays }, cancellation);
    }

    private async Task ProposeAsync(
        NpgsqlConnection connection, DateTimeOffset now, CancellationToken cancellation)
    {
        const string Unproposed = $"""
            {Due}
            select due.*, {LastsUntil} as lasts_until, coalesce(accepted, 0) as accepted
            from due
            left join lateral (
                select count(*) filter (where state = 'accepted') as accepted,
                       bool_or(state = 'open' or state = 'dismissed' and decided_at > @now - interval '1 day')
                           as settled
                from reorder_proposals p
                where p.product_id = due.product_id
            ) as earlier on true
            where settled is not true
            order by product_id
            limit 1000
            """;

        // A proposal that was withdrawn earlier on the same day is reopened.
        const string Insert = """
            insert into reorder_proposals (proposal_id, product_id, quantity, stock, under_way, late, safety_stock,
                reorder_point, order_up_to, lead_time_days, service_level, days_to_last, lasts_until, needed,
                last_day, state, proposed_at)
            values (@ProposalId, @ProductId, @Quantity, @Stock, @UnderWay, @Late, @SafetyStock, @ReorderPoint,
                @OrderUpTo, @LeadTimeDays, @ServiceLevel, @DaysToLast, @LastsUntil, @Needed, @LastDay, 'open', @now)
            on conflict (proposal_id) do update
            set quantity = excluded.quantity, stock = excluded.stock, under_way = excluded.under_way,
                late = excluded.late,
                safety_stock = excluded.safety_stock, reorder_point = excluded.reorder_point,
                order_up_to = excluded.order_up_to, days_to_last = excluded.days_to_last,
                lasts_until = excluded.lasts_until, needed = excluded.needed,
                last_day = excluded.last_day, state = 'open', decided_at = null, announced_quantity = 0
            where reorder_proposals.state = 'no_longer_due'
            """;

        var due = await connection.QueryAsync<DueProduct>(
            Unproposed, new { now, options.Value.ReviewDays }, cancellation);
        foreach (var product in due)
        {
            var parameters = new DynamicParameters(product);
            parameters.Add("ProposalId", CreateId(product, now));
            parameters.Add("now", now);
            await connection.ExecuteAsync(Insert, parameters, cancellation);
        }
    }

    // Every sale changes the quantity slightly, so only larger changes are published.
    private static async Task<List<ReorderProposal>> ReadChangedAsync(
        NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Sql = """
            update reorder_proposals set announced_quantity = quantity
            where state = 'open' and 10 * abs(quantity::bigint - announced_quantity) >= greatest(announced_quantity, 1)
            returning *
            """;

        return await connection.QueryAsync<ReorderProposal>(Sql, null, cancellation);
    }

    // The ID is derived from the product, day, policy and earlier orders, so two replicas cannot create duplicates.
    private static Guid CreateId(DueProduct product, DateTimeOffset now)
    {
        var further = product.Accepted > 0 ? $"\n{product.Accepted}" : "";
        var key = FormattableString.Invariant(
            $"{product.ProductId}\n{now:yyyy-MM-dd}\n{product.LeadTimeDays}\n{product.ServiceLevel:R}{further}");
        return new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(key)).AsSpan(0, 16));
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

    private sealed record DueProduct
    {
        public required string ProductId { get; init; }

        public required int Stock { get; init; }

        public required int UnderWay { get; init; }

        public required int Late { get; init; }

        /// <summary>Proposals of the product that were accepted before.</summary>
        public required long Accepted { get; init; }

        public required int Quantity { get; init; }

        public required int Needed { get; init; }

        public required double SafetyStock { get; init; }

        public required double ReorderPoint { get; init; }

        public required double OrderUpTo { get; init; }

        public required int LeadTimeDays { get; init; }

        public required double ServiceLevel { get; init; }

        public required int DaysToLast { get; init; }

        public required DateOnly LastsUntil { get; init; }

        public DateOnly? LastDay { get; init; }
    }
}
