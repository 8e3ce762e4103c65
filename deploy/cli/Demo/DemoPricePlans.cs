using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Plans a price test for a product that sells well and a markdown for one with much stock, once.</summary>
internal static class DemoPricePlans
{
    private const string Service = "forecasting";

    public static async Task AddAsync(SystemClient client, TimeProvider clock, CancellationToken cancellation)
    {
        if ((await ListAsync("/v1/price-tests")).Count + (await ListAsync("/v1/markdowns")).Count > 0)
        {
            return;
        }

        // The very best sellers are left to promotions and price advice.
        var bestSellers = await ListAsync("/v1/forecasts?limit=20");
        if (await FindAsync(bestSellers.Skip(5)) is { } tested)
        {
            await client.PostAsync(Service, "/v1/price-tests", new { productId = tested["productId"] }, cancellation);
        }

        var stocked = (await ListAsync("/v1/stock-health?limit=500"))
            .ExceptBy(bestSellers.Select(row => $"{row["productId"]}"), row => $"{row["productId"]}")
            .Where(row => (double?)row["daysOfCover"] is > 45 and < 300).OrderByDescending(row => (int?)row["stock"]);
        if (await FindAsync(stocked) is { } slow)
        {
            var today = DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime);
            var clearBy = today.AddDays((int)(0.6 * (double)slow["daysOfCover"]!));
            await client.PostAsync(
                Service, "/v1/markdowns", new { productId = slow["productId"], clearBy }, cancellation);
        }

        async Task<IReadOnlyList<JsonNode>> ListAsync(string path) =>
            (await client.GetAsync(Service, path, cancellation)).Rows();

        async Task<JsonNode?> FindAsync(IEnumerable<JsonNode> products)
        {
            foreach (var product in products)
            {
                var id = Uri.EscapeDataString((string)product["productId"]!);
                var prices = await client.GetAsync(Service, $"/v1/products/{id}/prices", cancellation);
                if ((long?)prices?["price"] > 0 && prices!["planned"].Rows().Count == 0)
                {
                    return product;
                }
            }

            return null;
        }
    }
}
