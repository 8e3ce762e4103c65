using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Forecasting.Storage;

/// <summary>How products are bought: table <c>supply</c>, with the terms of their suppliers.</summary>
internal sealed class SupplyStore(NpgsqlDataSource database)
{
    /// <summary>Query in SQL: the terms of each product for which something was set, its own before its
    /// supplier's. The cost of an order sets the cover, so it is left out where days or a policy do.</summary>
    public const string Terms = """
        select product_id, supplier, policy, order_quantity, last_day, last_day_since, unit_cost, shortage_cost,
               holding_cost, case when policy <> 'order_up_to' then 0 else cover_days end as cover_days,
               case when policy <> 'order_up_to' or cover_days is not null then null
                    else coalesce(supply.order_cost, suppliers.order_cost) end as order_cost,
               coalesce(service_level, shortage_cost::float8 / (shortage_cost + holding_cost)) as service_level,
               coalesce(supply.lead_time_days, suppliers.lead_time_days) as lead_time_days,
               coalesce(supply.lead_time_deviation, suppliers.lead_time_deviation) as lead_time_deviation,
               coalesce(supply.minimum_quantity, suppliers.minimum_quantity) as minimum_quantity,
               coalesce(supply.pack_size, suppliers.pack_size) as pack_size,
               supply.updated_at, supply.updated_by
        from supply
        left join suppliers on supplier_id = supplier
        """;

    /// <summary>What was set for a product and its supplier; null if nothing was.</summary>
    public async Task<ProductSupply?> FindAsync(string productId, CancellationToken cancellation) =>
        (await ReadAsync([productId], cancellation)).GetValueOrDefault(productId);

    /// <summary>What was set for a product itself, without its supplier's terms; null if nothing was.</summary>
    public Task<ProductSupply?> FindOwnAsync(string productId, CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<ProductSupply>(
            "select * from supply where product_id = @productId", new { productId }, cancellation);

    /// <summary>What was set for products and their suppliers, by id; the others are not in it.</summary>
    public async Task<IReadOnlyDictionary<string, ProductSupply>> ReadAsync(
        string[] productIds, CancellationToken cancellation)
    {
        var rows = await database.QueryAsync<ProductSupply>(
            $"{Terms} where product_id = any(@productIds)", new { productIds }, cancellation);
        return rows.ToDictionary(supply => supply.ProductId);
    }

    /// <summary>Replaces what is known of a product. A supplier that is new has no terms yet.</summary>
    public async Task SaveAsync(ProductSupply supply, CancellationToken cancellation)
    {
        const string Sql = """
            insert into suppliers (supplier_id, name, updated_at, updated_by)
            select @Supplier, @Supplier, @UpdatedAt, @UpdatedBy where @Supplier is not null
            on conflict do nothing;

            insert into supply (product_id, supplier, lead_time_days, lead_time_deviation, cover_days, service_level,
                minimum_quantity, pack_size, unit_cost, policy, order_quantity, last_day, last_day_since,
                shortage_cost, holding_cost, order_cost, updated_at, updated_by)
            values (@ProductId, @Supplier, @LeadTimeDays, @LeadTimeDeviation, @CoverDays, @ServiceLevel,
                @MinimumQuantity, @PackSize, @UnitCost, @Policy, @OrderQuantity, @LastDay, @UpdatedAt, @ShortageCost,
                @HoldingCost, @OrderCost, @UpdatedAt, @UpdatedBy)
            on conflict (product_id) do update
            set supplier = excluded.supplier, lead_time_days = excluded.lead_time_days,
                lead_time_deviation = excluded.lead_time_deviation, unit_cost = excluded.unit_cost,
                policy = excluded.policy, order_quantity = excluded.order_quantity, last_day = excluded.last_day,
                last_day_since = case when supply.last_day = excluded.last_day then supply.last_day_since
                    else excluded.last_day_since end,
                shortage_cost = excluded.shortage_cost, holding_cost = excluded.holding_cost,
                order_cost = excluded.order_cost,
                cover_days = excluded.cover_days, service_level = excluded.service_level,
                minimum_quantity = excluded.minimum_quantity, pack_size = excluded.pack_size,
                updated_at = excluded.updated_at, updated_by = excluded.updated_by
            """;

        await database.ExecuteAsync(Sql, supply, cancellation);
    }
}

/// <summary>How one product is bought; null is as its supplier's terms or the options of the service say.</summary>
internal sealed record ProductSupply
{
    public required string ProductId { get; init; }

    public string? Supplier { get; init; }

    public int? LeadTimeDays { get; init; }

    /// <summary>Standard deviation of the lead time.</summary>
    public double? LeadTimeDeviation { get; init; }

    /// <summary>How it is replenished; null is order_up_to.</summary>
    public string? Policy { get; init; }

    /// <summary>Units of each order under fixed_quantity.</summary>
    public int? OrderQuantity { get; init; }

    /// <summary>Last day of sale under once.</summary>
    public DateOnly? LastDay { get; init; }

    public int? CoverDays { get; init; }

    public double? ServiceLevel { get; init; }

    public int? MinimumQuantity { get; init; }

    public int? PackSize { get; init; }

    /// <summary>Minor units of the base currency.</summary>
    public long? UnitCost { get; init; }

    /// <summary>What a unit short costs, minor units of the base currency.</summary>
    public long? ShortageCost { get; init; }

    /// <summary>What a unit that is left costs, minor units of the base currency.</summary>
    public long? HoldingCost { get; init; }

    /// <summary>What placing an order costs, apart from its goods, minor units of the base currency.</summary>
    public long? OrderCost { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>Client of the key that sent it.</summary>
    public required string UpdatedBy { get; init; }
}
