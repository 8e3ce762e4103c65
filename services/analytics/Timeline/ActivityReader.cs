using System.Text.Json;
using Ecom.Analytics.Sales;
using Ecom.Storage.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Timeline;

/// <summary>Reads the visits and sales of one customer or order, newest first.</summary>
internal sealed class ActivityReader(NpgsqlDataSource database)
{
    // On a shared browser, the next person can search before the visit has ended.
    private const string Visits = """
        select to_jsonb(v) || jsonb_build_object(
            'reached', (array['visit', 'product', 'cart', 'checkout', 'order'])[step + 1],
            'searches', array(
                select to_jsonb(s) from searches s
                where s.visit_id = v.visit_id and @customer::text is not distinct from
                    coalesce(s.customer_id, browser_owner(s.anonymous_id, s.searched_at), @customer)
                order by searched_at, search_id limit 20))
        """;

    private const string Sales = """
        select to_jsonb(s) || jsonb_build_object(
            'total', case kind when 'edit' then total + gift_cards else abs(total + gift_cards) end,
            'lines', array(
                select jsonb_build_object('product_id', product_id, 'quantity', abs(units)) from sale_lines l
                where l.sale_id = s.sale_id and units <> 0 order by gross desc, refunds desc, product_id))
        from sales s
        """;

    private const string NewestSale =
        "occurred_at desc, kind = 'order', kind = 'refund', order_id desc, refund_id desc";

    private static readonly JsonSerializerOptions _columns =
        new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    public Task<List<VisitFacts>> ReadVisitsAsync(
        string customer, DateTimeOffset? to, int? limit, CancellationToken cancellation)
    {
        const string Sql = $"""
            {Visits} from customer_visits(@customer) v
            where started_at <= coalesce(@to::timestamptz, 'infinity') order by started_at desc, visit_id limit @limit
            """;

        return ReadAsync<VisitFacts>(Sql, new { customer, to, limit }, cancellation);
    }

    /// <summary>Returns a buyer's last three visits in the week before a purchase, since the previous order.</summary>
    public Task<List<VisitFacts>> ReadVisitsBeforeAsync(
        string orderId, string? customer, string? browser, DateTimeOffset at, CancellationToken cancellation)
    {
        const string Sql = $"""
            with own as (
                select * from customer_visits(@customer)
                union all
                select * from visits
                where anonymous_id = @browser and coalesce(customer_id, browser_owner(@browser, started_at)) is null
            ), latest as (
                select visit_id from own
                where started_at <= @at and ended_at > greatest(@at - interval '7 days', (
                    select max(occurred_at) from sales
                    where customer_id = @customer and kind = 'order' and occurred_at < @at - interval '30 minutes'))
                order by started_at desc limit 3
            )
            {Visits} from visits v
            where not erased and visit_id = any(array(
                select visit_id from latest union all select visit_id from sales where order_id = @orderId))
            order by started_at desc, visit_id
            """;

        return ReadAsync<VisitFacts>(Sql, new { orderId, customer, browser, at = at.ToUniversalTime() }, cancellation);
    }

    public async Task<List<SaleFacts>> ReadSalesAsync(
        string customer, DateTimeOffset? to, int? limit, CancellationToken cancellation)
    {
        const string Sql = $"""
            {Sales} where customer_id = @customer and occurred_at <= coalesce(@to::timestamptz, 'infinity')
            order by {NewestSale} limit @limit
            """;

        var sales = await ReadAsync<SaleFacts>(Sql, new { customer, to, limit }, cancellation);
        var cancelled = await ReadAsync<SaleFacts>(
            $"{Sales} where customer_id = @customer and kind = 'cancellation'", new { customer }, cancellation);
        var refunds = await ReadLateRefundsAsync(cancelled, cancellation);
        return [.. sales.Concat(refunds.Where(one => !(one.OccurredAt > to))).OrderByDescending(one => one.OccurredAt)];
    }

    public async Task<List<SaleFacts>> ReadOrderAsync(string orderId, CancellationToken cancellation)
    {
        var sales = await ReadAsync<SaleFacts>(
            $"{Sales} where order_id = @orderId order by {NewestSale}", new { orderId }, cancellation);
        var cancelled = sales.FindAll(sale => sale.Kind == Sale.CancellationKind);
        return [.. await ReadLateRefundsAsync(cancelled, cancellation), .. sales];
    }

    public Task<List<SearchFacts>> ReadSearchesAsync(string customer, CancellationToken cancellation)
    {
        const string Sql = """
            select to_jsonb(s) from searches s
            where (customer_id = @customer or visit_id = any(array(
                    select visit_id from visits
                    where anonymous_id = any(array(select anonymous_id from sign_ins where customer_id = @customer)))))
                and coalesce(customer_id, browser_owner(anonymous_id, searched_at)) = @customer
            order by searched_at desc
            """;

        return ReadAsync<SearchFacts>(Sql, new { customer }, cancellation);
    }

    /// <summary>Returns what a person did as a guest, apart from what already counts for their customer id.</summary>
    public async Task<(List<VisitFacts> Visits, List<SearchFacts> Searches, List<SaleFacts> Sales)> ReadAsGuestAsync(
        DataSubject subject, CancellationToken cancellation)
    {
        var values = new { customer = subject.Id, subject.AnonymousIds, subject.From, subject.Until };
        var visits = $"{Visits} from visits v where customer_id is null and {IsGuest("started_at")}";
        var searches = $"""
            select to_jsonb(s) from searches s
            where visit_id = any(array(
                    select visit_id from visits where anonymous_id = any(@AnonymousIds || @customer)))
                and customer_id is null and {IsGuest("searched_at")}
            """;
        return (
            await ReadAsync<VisitFacts>(visits, values, cancellation),
            await ReadAsync<SearchFacts>(searches, values, cancellation),
            await ReadAsync<SaleFacts>($"{Sales} where guest and {IsGuest("ordered_at")}", values, cancellation));

        static string IsGuest(string at) => $"""
            anonymous_id = any(@AnonymousIds || @customer)
                and (anonymous_id = any(@AnonymousIds) or ({at} >= @From and {at} < @Until))
                and coalesce(customer_id, browser_owner(anonymous_id, {at})) is distinct from @customer
            order by {at} desc
            """;
    }

    /// <summary>Returns the customer who owns an anonymous event, or null if there is none.</summary>
    public Task<string?> FindOwnerAsync(string? browser, DateTimeOffset at, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<string?>(
            "select browser_owner(@browser, @at)", new { browser, at = at.ToUniversalTime() }, cancellation);

    public async Task<Dictionary<string, string>> ReadNamesAsync(
        IEnumerable<string> products, CancellationToken cancellation)
    {
        const string Sql = "select product_id, name from products where product_id = any(@ids) and name <> ''";

        string[] ids = [.. products.Distinct()];
        return (await database.QueryAsync<(string, string)>(Sql, new { ids }, cancellation)).ToDictionary();
    }

    // A refund after a cancellation changes no sales, so only the order's ledger has it.
    private async Task<IEnumerable<SaleFacts>> ReadLateRefundsAsync(
        List<SaleFacts> cancelled, CancellationToken cancellation)
    {
        const string Sql = "select order_key, ledger from orders where order_key = any(@ids) order by order_key desc";

        string[] ids = [.. cancelled.Select(sale => sale.OrderId).OfType<string>()];
        var ledgers = ids is []
            ? []
            : await database.QueryAsync<(string Key, string Json)>(Sql, new { ids }, cancellation);
        return
            from ledger in ledgers
            join sale in cancelled on ledger.Key equals sale.OrderId
            from refund in Enumerable.Reverse(OrderRecord.Parse(ledger.Json).Refunds)
            where refund.At >= sale.OccurredAt
            select sale with
            {
                Kind = Sale.RefundKind,
                OccurredAt = refund.At.ToUniversalTime(),
                RefundId = refund.Id,
                Total = refund.Total.BaseAmount,
                Lines = [.. refund.ToMessage().Lines.Select(one => new ProductQuantity(one.ProductId, one.Quantity))],
            };
    }

    private async Task<List<T>> ReadAsync<T>(string sql, object arguments, CancellationToken cancellation) =>
        (await database.QueryAsync<string>(sql, arguments, cancellation))
            .ConvertAll(row => JsonSerializer.Deserialize<T>(row, _columns)!);
}
