using Ecom.Forecasting.Api;
using Ecom.Forecasting.Suppliers;
using Ecom.Shops;
using Ecom.Shops.Tables;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Purchasing;

/// <summary>Saves purchase orders. Changes run one at a time, so that numbers are unique and none is lost.</summary>
internal sealed class PurchaseStore(NpgsqlDataSource database, PurchaseReader reader, Shop shop, TimeProvider clock)
{
    /// <summary>Returns an hour of a day at which the date in UTC is the same almost everywhere.</summary>
    public static DateTimeOffset ToTime(DateOnly day, Shop shop)
    {
        var local = day.ToDateTime(new TimeOnly(13, 0));
        return new DateTimeOffset(local, shop.TimeZone.GetUtcOffset(local)).ToUniversalTime();
    }

    /// <summary>Waits for other changes of purchase orders. Call it before the transaction takes other locks.</summary>
    public static Task LockAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            "select pg_advisory_xact_lock(hashtextextended('purchasing ' || current_schema(), 0))", null, cancellation);

    /// <summary>Adds or changes an order in one transaction.</summary>
    /// <param name="key">The number or ID of the order.</param>
    /// <param name="change">Returns the order to save, given the stored one. Either is null if there is none.</param>
    /// <param name="by">The person or API key.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <param name="isDelivery">Whether newly received units have just arrived, and so add to the stock.</param>
    public async Task<(Purchase? Before, Purchase? After)> ChangeAsync(
        string key,
        Func<Purchase?, Purchase?> change,
        string by,
        CancellationToken cancellation,
        bool isDelivery = false)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await LockAsync(connection, cancellation);
        var before = await PurchaseReader.FindIdAsync(connection, key, cancellation) is { } id
            ? (await reader.ReadAsync(connection, [id], cancellation))[0]
            : null;
        if (change(before) is not { } order || order == before)
        {
            return (before, before);
        }

        if (isDelivery)
        {
            await LockProductsAsync(connection, order, cancellation);
        }

        await SaveHeaderAsync(connection, order, cancellation);
        await SaveLinesAsync(connection, before, order, by, isDelivery, cancellation);
        var after = await AuditAsync(connection, order.OrderId, before, cancellation);
        await connection.CommitAsync(cancellation);
        return (before, after);
    }

    /// <summary>Runs a statement on the line <c>@orderId</c>. A new line becomes an order of its own.</summary>
    public async Task ChangeLineAsync(Guid lineId, string sql, object arguments, CancellationToken cancellation)
    {
        const string Audited = """
            select product_id, supplier, quantity, unit_cost, expected_at, received_quantity, cancelled_at
            from purchase_orders where order_id = @orderId
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await LockAsync(connection, cancellation);
        var id = await PurchaseReader.FindIdAsync(connection, $"{lineId}", cancellation);
        await new AuditedRow(GetSubject(id ?? lineId), Audited).ChangeAsync(connection, sql, arguments, cancellation);
        if (id is null)
        {
            await AddHeadersAsync(connection, [lineId], cancellation);
        }

        await connection.CommitAsync(cancellation);
    }

    /// <summary>Makes one order for each supplier from new lines, in a transaction that holds the lock.</summary>
    public async Task GroupLinesAsync(
        NpgsqlConnection connection, Guid[] lineIds, string? address, string? note, CancellationToken cancellation)
    {
        var ids = await AddHeadersAsync(connection, lineIds, cancellation);
        foreach (var order in await reader.ReadAsync(connection, [.. ids], cancellation))
        {
            await SaveHeaderAsync(connection, order.WithTexts(null, address, note), cancellation);
            await AuditAsync(connection, order.OrderId, null, cancellation);
        }
    }

    // An order has the ID of its first line. Without an exchange rate, it is written in the base currency.
    private Task<List<Guid>> AddHeadersAsync(NpgsqlConnection connection, Guid[] ids, CancellationToken cancellation)
    {
        const string Sql = $"""
            with added as (
                select order_id, supplier, placed_at, placed_by, code, coalesce(rate, 1) as rate, article_number,
                       first_value(order_id) over lines as header_id, row_number() over lines as position,
                       case when supplier_currency = code and placed.unit_cost = supply.unit_cost then supplier_price
                            when placed.unit_cost is not null
                            then least(round(placed.unit_cost / coalesce(rate, 1)), 9e18) end as unit_price
                from purchase_orders as placed
                left join supply using (product_id, supplier)
                left join supplier_articles using (product_id, supplier)
                left join supplier_details on supplier_id = supplier
                left join {ExchangeRate.Table} on code = currency
                where order_id = any(@ids)
                window lines as (partition by supplier order by product_id)
            ), lines as (
                insert into purchase_order_lines (order_id, header_id, position, article_number, unit_price)
                select order_id, header_id, position, article_number, unit_price from added
            )
            insert into purchase_order_headers (header_id, number, supplier, placed_at, placed_by, currency, minor_rate,
                delivery_address)
            select header_id, next_purchase_order_number(), supplier, placed_at, placed_by, code, rate,
                   ({PurchaseReader.LastAddress})
            from added where position = 1 order by supplier
            returning header_id
            """;

        var (currencies, rates) = ExchangeRate.ToArrays(shop, clock.GetUtcNow());
        return connection.QueryAsync<Guid>(Sql, new { ids, currencies, rates }, cancellation);
    }

    // Sales lock products in the order of the database's collation. Any other order could deadlock.
    private static Task<int> LockProductsAsync(
        NpgsqlConnection connection, Purchase order, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            "select from products where product_id = any(@ids) order by product_id for no key update",
            new { ids = order.Lines.Select(line => line.ProductId).ToArray() },
            cancellation);

    private static async Task SaveHeaderAsync(
        NpgsqlConnection connection, Purchase order, CancellationToken cancellation)
    {
        const string Sql = """
            insert into purchase_order_headers (header_id, number, supplier, placed_at, placed_by, currency, minor_rate,
                delivery_address, note, is_imported)
            values (@OrderId, coalesce(nullif(@Number, ''), next_purchase_order_number()), @Supplier, @PlacedAt,
                @PlacedBy, @Currency, @MinorRate, @DeliveryAddress, @Note, @IsImported)
            on conflict (header_id) do update
            set number = excluded.number, supplier = excluded.supplier, placed_at = excluded.placed_at,
                delivery_address = excluded.delivery_address, note = excluded.note
            """;

        PurchaseException.Require(
            (await PurchaseReader.FindIdAsync(connection, order.Number, cancellation) ?? order.OrderId)
                == order.OrderId,
            null,
            $"Another order has the number {order.Number}.");
        await connection.ExecuteAsync(Sql, order with { PlacedAt = order.PlacedAt.ToUniversalTime() }, cancellation);
    }

    private Task<int> SaveLinesAsync(
        NpgsqlConnection connection,
        Purchase? before,
        Purchase order,
        string by,
        bool isDelivery,
        CancellationToken cancellation)
    {
        const string Sent = """
            json_to_recordset(@rows::json) as sent (line_id uuid, position int, product_id text, article_number text,
                unit_cost bigint, unit_price bigint, quantity int, received_quantity int, cancelled boolean,
                expected_at timestamptz, listed int)
            """;

        // Setting received_at adds the units to the stock.
        var sql = $"""
            insert into purchase_orders as line (order_id, product_id, supplier, unit_cost, quantity, received_quantity,
                placed_at, placed_by, expected_at, cancelled_at, cancelled_by)
            select line_id, product_id, @Supplier, unit_cost, quantity, received_quantity, @placedAt, @by,
                expected_at, case when cancelled then @now end, case when cancelled then @by end
            from {Sent}
            on conflict (order_id) do update
            set supplier = excluded.supplier, unit_cost = excluded.unit_cost, quantity = excluded.quantity,
                received_quantity = excluded.received_quantity, {(isDelivery ? "received_at = @now," : "")}
                placed_at = case when @isRedated then excluded.placed_at else line.placed_at end,
                expected_at = case when line.order_id = any(@moved) then excluded.expected_at else line.expected_at end,
                cancelled_at = coalesce(line.cancelled_at, excluded.cancelled_at),
                cancelled_by = coalesce(line.cancelled_by, excluded.cancelled_by);

            insert into purchase_order_lines (order_id, header_id, position, article_number, unit_price)
            select line_id, @OrderId, position, article_number, unit_price from {Sent}
            on conflict (order_id) do update
            set article_number = excluded.article_number, unit_price = excluded.unit_price;

            insert into listed_receipts (product_id, listed_at, units)
            select product_id, @now, listed from {Sent} where listed > 0
            """;

        var (now, isRedated) = (clock.GetUtcNow(), before?.PlacedAt != order.PlacedAt);
        var placedAt = isRedated || order.IsImported ? order.PlacedAt.ToUniversalTime() : now;
        var lines =
            from line in order.Lines
            let stored = before?.Lines.ElementAtOrDefault(line.Position - 1)
            where line != stored || isRedated || before?.Supplier != order.Supplier
            select new
            {
                line.LineId,
                line.Position,
                line.ProductId,
                line.ArticleNumber,
                line.UnitCost,
                line.UnitPrice,
                line.Quantity,
                line.ReceivedQuantity,
                line.Cancelled,
                ExpectedAt = ToTime(line.ExpectedOn, shop),
                IsMoved = line.ExpectedOn != stored?.ExpectedOn,
                Listed = isDelivery || stored is null ? 0 : line.ReceivedQuantity - stored.ReceivedQuantity,
            };
        var rows = JsonRows.Serialize(lines);
        Guid[] moved = [.. lines.Where(line => line.IsMoved).Select(line => line.LineId)];
        return connection.ExecuteAsync(
            sql, new { order.OrderId, order.Supplier, rows, moved, placedAt, isRedated, now, by }, cancellation);
    }

    private async Task<Purchase> AuditAsync(
        NpgsqlConnection connection, Guid id, Purchase? before, CancellationToken cancellation)
    {
        var after = (await reader.ReadAsync(connection, [id], cancellation))[0];
        var old = before is null ? null : Describe(before, after.Lines);
        var current = Describe(after, before?.Lines ?? []);
        if (old?.SequenceEqual(current) != true)
        {
            await connection.AuditAsync(GetSubject(id), old, current, cancellation);
        }

        return after;
    }

    private static Dictionary<string, object?> Describe(Purchase order, IEnumerable<PurchaseLine> unchanged)
    {
        var fields = new Dictionary<string, object?>
        {
            ["number"] = order.Number,
            ["supplier"] = order.Supplier,
            ["placedAt"] = order.PlacedAt,
            ["deliveryAddress"] = order.DeliveryAddress,
            ["note"] = order.Note,
        };
        foreach (var line in order.Lines.Except(unchanged))
        {
            var name = $"line{line.Position}";
            fields[name] = $"{line.Quantity} × {line.ProductId}"
                + (line.UnitPrice is { } price ? $" at {Locale.Default.Money(price, order.Currency)}" : "");
            fields[$"{name}.article"] = line.ArticleNumber;
            fields[$"{name}.expected"] = line.ExpectedOn;
            fields[$"{name}.received"] = line.ReceivedQuantity > 0 ? line.ReceivedQuantity : null;
            fields[$"{name}.cancelled"] = line.Cancelled ? true : null;
        }

        return fields;
    }

    private static string GetSubject(Guid id) => $"purchase-order:{id}";
}
