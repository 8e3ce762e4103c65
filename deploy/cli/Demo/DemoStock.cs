using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Simulator.Fashion;

namespace Ecom.Cli.Demo;

/// <summary>Adds suppliers, purchase orders and plans once. Existing supply terms are kept.</summary>
internal static class DemoStock
{
    private const string Service = "forecasting";

    private static readonly (string Id, object Terms)[] _suppliers =
    [
        ("harbour", new { name = "Harbour Trading", leadTimeDays = 7, minimumQuantity = 4, packSize = 4 }),
        ("meridian", new { name = "Meridian Imports", leadTimeDays = 12, leadTimeDeviation = 2, orderCost = 750 }),
        ("valley", new { name = "Valley Goods", leadTimeDays = 5, minimumQuantity = 4, packSize = 2 }),
    ];

    public static async Task AddAsync(SystemClient client, TimeProvider clock, CancellationToken cancellation)
    {
        // The fashion shop has its own suppliers and plans.
        var known = (await ListAsync("/v1/suppliers?limit=500")).Select(one => (string?)one["supplierId"]);
        if (known.Any(id => id == _suppliers[0].Id || id == Supplier.Overseas.Id))
        {
            return;
        }

        var today = DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime);
        foreach (var (id, terms) in _suppliers)
        {
            var body = id == "meridian" ? AddCalendar(terms, today) : terms;
            await client.PutAsync(Service, $"/v1/suppliers/{id}", body, cancellation);
        }

        var due = await ListAsync("/v1/reorder-proposals?state=open&sort=-revenueAtRisk&limit=50");
        var bestSellers = await ListAsync("/v1/forecasts?sort=revenue&limit=20");
        foreach (var (index, product) in due.Concat(bestSellers).Select(GetProduct).Distinct().Index())
        {
            var id = Uri.EscapeDataString(product);
            if ((await ListAsync($"/v1/supply?productId={id}")).Count == 0)
            {
                var supplier = _suppliers[index % _suppliers.Length].Id;
                var terms = new { supplier, articleNumber = $"A{4100 + index}" };
                await client.PutAsync(Service, $"/v1/products/{id}/supply", terms, cancellation);
            }
        }

        await DemoPurchases.AddAsync(client, due, [.. _suppliers.Select(one => one.Id)], today, cancellation);

        // The manual reorders p-0001.
        var stopped = due.Skip(6).Select(GetProduct).Where(id => id != "p-0001").TakeLast(1).ToArray();
        if (stopped.Length > 0)
        {
            await client.PostAsync(Service, "/v1/restocking", new { ids = stopped, restocked = false }, cancellation);
        }

        var closure = new { name = "Stocktaking", kind = "closed", firstDay = today.AddDays(28) };
        await client.PutAsync(Service, "/v1/events/stocktaking", closure, cancellation);
        if (bestSellers.Count > 0 && (await ListAsync($"/v1/promotions?from={today:O}")).Count == 0)
        {
            var promotion = new
            {
                name = "Bestseller week",
                discount = 0.15,
                firstDay = today.AddDays(14),
                lastDay = today.AddDays(20),
                products = due.Take(5).Concat(bestSellers.Take(5)).Select(GetProduct),
            };
            await client.PutAsync(Service, "/v1/promotions/bestseller-week", promotion, cancellation);
        }

        async Task<IReadOnlyList<JsonNode>> ListAsync(string path) =>
            (await client.GetAsync(Service, path, cancellation)).Rows();
    }

    /// <summary>Gives a supplier two order days and three weeks of holiday in the next August.</summary>
    public static object AddCalendar(object terms, DateOnly today)
    {
        var year = today.AddMonths(5).Year;
        var body = JsonSerializer.SerializeToNode(terms, JsonSerializerOptions.Web)!;
        body["orderDays"] = new JsonArray("monday", "thursday");
        body["closedPeriods"] =
            new JsonArray(new JsonObject { ["firstDay"] = $"{year}-08-01", ["lastDay"] = $"{year}-08-21" });
        return body;
    }

    private static string GetProduct(JsonNode row) => (string)row["productId"]!;
}
