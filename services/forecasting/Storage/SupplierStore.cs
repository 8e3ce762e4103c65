using Dapper;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Forecasting.Storage;

/// <summary>From whom the shop buys: table <c>suppliers</c>.</summary>
internal sealed class SupplierStore(NpgsqlDataSource database)
{
    /// <summary>Suppliers by id, with how long their deliveries took.</summary>
    /// <param name="supplierId">Only this one; null for all.</param>
    /// <param name="skip">Rows to leave out.</param>
    /// <param name="count">Most rows.</param>
    /// <param name="cancellation">Stops the query.</param>
    public async Task<IReadOnlyList<Supplier>> ReadAsync(
        string? supplierId, int skip, int count, CancellationToken cancellation)
    {
        const string Sql = """
            select suppliers.*, products, open_orders, delivery_days, delivery_deviation
            from (
                select * from suppliers
                where @supplierId is null or supplier_id = @supplierId
                order by supplier_id
                offset @skip limit @count) as suppliers
            cross join lateral (
                select count(*) as products from supply where supplier = supplier_id) as buying
            cross join lateral (
                select count(*) filter (where received_quantity < quantity) as open_orders,
                       avg(days) filter (where received_quantity >= quantity) as delivery_days,
                       stddev_samp(days) filter (where received_quantity >= quantity) as delivery_deviation
                from (
                    select *, (extract(epoch from received_at - placed_at) / 86400)::float8 as days
                    from purchase_orders
                    where supplier = supplier_id and cancelled_at is null) as placed) as ordering
            order by supplier_id
            """;

        return await database.QueryAsync<Supplier>(Sql, new { supplierId, skip, count }, cancellation);
    }

    /// <returns>Null if it is not known.</returns>
    public async Task<Supplier?> FindAsync(string supplierId, CancellationToken cancellation) =>
        (await ReadAsync(supplierId, 0, 1, cancellation)).SingleOrDefault();

    /// <summary>Saves a supplier, in place of the one that had its id.</summary>
    public async Task SaveAsync(Supplier supplier, CancellationToken cancellation)
    {
        const string Sql = """
            insert into suppliers (supplier_id, name, lead_time_days, lead_time_deviation, minimum_quantity, pack_size,
                order_cost, updated_at, updated_by)
            values (@SupplierId, @Name, @LeadTimeDays, @LeadTimeDeviation, @MinimumQuantity, @PackSize, @OrderCost,
                @UpdatedAt, @UpdatedBy)
            on conflict (supplier_id) do update
            set name = excluded.name, lead_time_days = excluded.lead_time_days,
                lead_time_deviation = excluded.lead_time_deviation, minimum_quantity = excluded.minimum_quantity,
                pack_size = excluded.pack_size, order_cost = excluded.order_cost,
                updated_at = excluded.updated_at, updated_by = excluded.updated_by
            """;

        await database.ExecuteAsync(Sql, supplier, cancellation);
    }

    /// <summary>A product of the supplier whose order would have to cover more days than this; null if none.</summary>
    /// <param name="supplierId">The supplier.</param>
    /// <param name="longestCover">Most days that an order can cover beyond the supplier's lead time.</param>
    /// <param name="cancellation">Stops the query.</param>
    public async Task<string?> FindTooFarAsync(string supplierId, int longestCover, CancellationToken cancellation)
    {
        const string Sql = """
            select product_id from supply
            where supplier = @supplierId and lead_time_days is null and cover_days > @longestCover
            order by product_id
            limit 1
            """;

        return await database.ExecuteScalarAsync<string?>(Sql, new { supplierId, longestCover }, cancellation);
    }

    /// <summary>Forgets a supplier, unless it has open orders; its products have none from then on.</summary>
    /// <returns>Its open orders.</returns>
    public async Task<IReadOnlyList<Guid>> DeleteAsync(string supplierId, CancellationToken cancellation)
    {
        const string Open = """
            select order_id from purchase_orders
            where supplier = @supplierId and cancelled_at is null and received_quantity < quantity
            order by placed_at
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await connection.ExecuteAsync(
            "delete from suppliers where supplier_id = @supplierId", new { supplierId }, cancellation);
        var open = await connection.QueryAsync<Guid>(Open, new { supplierId }, cancellation);
        if (open.Count == 0)
        {
            await transaction.CommitAsync(cancellation);
        }

        return open.AsList();
    }
}

/// <summary>A supplier and its terms; null is as the options of the service say.</summary>
internal sealed record Supplier
{
    public required string SupplierId { get; init; }

    /// <summary>For people.</summary>
    public required string Name { get; init; }

    /// <summary>Days from an order to its arrival.</summary>
    public int? LeadTimeDays { get; init; }

    /// <summary>Standard deviation of these days; null is none.</summary>
    public double? LeadTimeDeviation { get; init; }

    /// <summary>Fewest units of a product in an order; null is 1.</summary>
    public int? MinimumQuantity { get; init; }

    /// <summary>Units that come together; null is 1.</summary>
    public int? PackSize { get; init; }

    /// <summary>What an order of one product costs, apart from its goods, minor units of the base currency.</summary>
    public long? OrderCost { get; init; }

    /// <summary>Products that are bought from it.</summary>
    public long Products { get; init; }

    /// <summary>Orders of which something has still to come.</summary>
    public long OpenOrders { get; init; }

    /// <summary>Mean days that its orders took until all of them had come; null before the first one.</summary>
    public double? DeliveryDays { get; init; }

    /// <summary>Standard deviation of these; null before the second one.</summary>
    public double? DeliveryDeviation { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>Client of the key that sent it, or that named it first in a product's supply.</summary>
    public required string UpdatedBy { get; init; }
}
