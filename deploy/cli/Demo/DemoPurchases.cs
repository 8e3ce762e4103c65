using System.Text.Json.Nodes;
using Ecom.Cli.Simulator.Fashion;

namespace Ecom.Cli.Demo;

/// <summary>Adds the suppliers' addresses and minimum order values, and purchase orders.</summary>
internal static class DemoPurchases
{
    private const string Service = "forecasting";
    private const int MaxSheetLines = 20_000;

    /// <summary>Places orders for due products, which were given to the suppliers in turn.</summary>
    public static async Task AddAsync(
        SystemClient client,
        IReadOnlyList<JsonNode> due,
        string[] suppliers,
        DateOnly today,
        CancellationToken cancellation)
    {
        await AddAddressesAsync(client, suppliers, cancellation);
        foreach (var products in due.Take(6).Index().GroupBy(one => one.Index % suppliers.Length, one => one.Item))
        {
            var order = new
            {
                supplier = suppliers[products.Key],
                deliveryAddress = "Goods in\n12 Example Road\nLeeds",
                note = "Deliveries are accepted on weekdays before noon.",
                expectedOn = today.AddDays(2 + (2 * products.Key)),

                // The orders are small, so that the most urgent products stay due.
                lines = products.Select(one => new
                {
                    productId = (string?)one["productId"],
                    quantity = 4 * Math.Max(1, (int)one["quantity"]! / 12),
                }),
            };
            await client.PostAsync(Service, "/v1/purchasing/orders", order, cancellation);
        }
    }

    /// <summary>Loads the fashion shop's open orders, and last year's for the buying plan.</summary>
    public static async Task AddFashionAsync(
        SystemClient client, FashionHistory shop, DateOnly today, CancellationToken cancellation)
    {
        await AddAddressesAsync(client, FashionShop.Suppliers.Select(supplier => supplier.Id), cancellation);
        var rows =
            from one in shop.Truth.Deliveries
            where one.OrderedOn <= today && one.ArrivesOn > today.AddMonths(-13)
            select $"\n{one.Variant.Style.Supplier.Id.ToUpperInvariant()}-{one.OrderedOn:yyMMdd},"
                + $"{one.Variant.ProductId},{one.Quantity},{(one.ArrivesOn > today ? 0 : one.Quantity)},"
                + $"{one.OrderedOn:O},{one.ArrivesOn:O}";
        foreach (var part in rows.Chunk(MaxSheetLines))
        {
            using var sheet = CreateSheet("number,productId,quantity,receivedQuantity,placedOn,expectedOn", part);
            await client.PutAsync(Service, "/v1/purchase-orders", sheet, cancellation);
        }
    }

    private static async Task AddAddressesAsync(
        SystemClient client, IEnumerable<string> suppliers, CancellationToken cancellation)
    {
        using var sheet = CreateSheet(
            "supplier,address,minimumOrderValue",
            suppliers.Select((id, at) => $"\n{id},\"{at + 3} Example Wharf, orders@{id}.example\",{250 * at}"));
        await client.PutAsync(Service, "/v1/suppliers", sheet, cancellation);
    }

    private static StringContent CreateSheet(string header, IEnumerable<string> rows) =>
        new(header + string.Concat(rows), null, "text/csv");
}
