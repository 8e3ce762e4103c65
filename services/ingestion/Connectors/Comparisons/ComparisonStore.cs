using System.Runtime.CompilerServices;
using System.Text.Json;
using Ecom.Ingestion.Orders;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Connectors.Comparisons;

/// <summary>Stores the orders that a vendor lists, and reads them beside Ecom's own.</summary>
internal sealed class ComparisonStore(NpgsqlDataSource database, OrderStore orders)
{
    private const int PageSize = 500;

    public Task ClearAsync(string id, CancellationToken cancellation) =>
        database.ExecuteAsync("delete from vendor_orders where connector_id = @id", new { id }, cancellation);

    public Task AddAsync(string id, IReadOnlyList<VendorOrder> listed, CancellationToken cancellation)
    {
        const string Sql = """
            insert into vendor_orders
            select connector_id, one ->> 'VendorId', one from connectors, json_array_elements(@json::json) as one
            where connector_id = @id
            on conflict do nothing
            """;
        return listed.Any(order => order is { VendorId: null } or { OrderId: null } or { PlacedAt: null })
            ? throw new JsonException()
            : database.ExecuteAsync(Sql, new { id, json = JsonSerializer.Serialize(listed) }, cancellation);
    }

    /// <summary>Adds the delivered orders that the vendor did not list, although it listed older ones.</summary>
    public Task AddGoneAsync(string id, CancellationToken cancellation)
    {
        const string Sql = """
            insert into vendor_orders
            select @id, substr(key, 7), json_build_object(
                'VendorId', substr(key, 7), 'OrderId', value::json, 'Counts', false, 'IsGone', true)
            from connector_objects
            where connector_id = @id and key like 'order:%' and lpad(substr(key, 7), 20, '0') > (
                select min(lpad(vendor_id, 20, '0')) from vendor_orders where connector_id = @id)
            on conflict do nothing
            """;
        return database.ExecuteAsync(Sql, new { id }, cancellation);
    }

    public async IAsyncEnumerable<(VendorOrder Listed, OwnOrder Own)> ReadAsync(
        Connector connector, [EnumeratorCancellation] CancellationToken cancellation)
    {
        const string Sql = """
            select listed, (select true from payment_keys where payment_id = vendor_id) is true from vendor_orders
            where connector_id = @Id and vendor_id > @after order by vendor_id limit @PageSize
            """;
        var after = "";
        while (await database.QueryAsync<(string Json, bool IsPayment)>(
            Sql, new { connector.Id, after, PageSize }, cancellation) is [_, ..] rows)
        {
            var page = rows.ConvertAll(row => JsonSerializer.Deserialize<VendorOrder>(row.Json)!);
            var histories = await orders.ReadAsync([.. page.Select(order => order.OrderId!)], cancellation);
            foreach (var (listed, row) in page.Zip(rows))
            {
                after = listed.VendorId!;
                yield return (listed, row.IsPayment && connector.Protocol.Vendor == Vendor.Stripe
                    ? new OwnOrder(listed.PlacedAt, null, ComparedOrder.ToMinor(listed), false)
                    : OwnOrder.From(histories[listed.OrderId!]));
            }
        }
    }

    public Task SaveAsync(string id, VendorComparison result, CancellationToken cancellation) => database.ExecuteAsync(
        "update connectors set comparison = @json where connector_id = @id",
        new { id, json = JsonSerializer.Serialize(result) },
        cancellation);

    public async Task<VendorComparison> FindAsync(string id, CancellationToken cancellation) =>
        await database.ExecuteScalarAsync<string>(
            "select comparison from connectors where connector_id = @id", new { id }, cancellation) is { } json
            ? JsonSerializer.Deserialize<VendorComparison>(json)!
            : new VendorComparison(null, [], 0, []);
}
