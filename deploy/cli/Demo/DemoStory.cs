using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Sends an order that has every step of an order story, from the visit to the cancellation.</summary>
internal sealed class DemoStory(SystemClient client, TimeProvider clock)
{
    public const string CustomerId = "demo-shopper";

    private const string OrderId = "demo-1002";
    private const string PaymentId = "demo-1002-pay";
    private const string Phone = "Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) Mobile/15E148 Safari/604.1";

    public async Task AddAsync(CancellationToken cancellation)
    {
        if (await client.GetAsync("ingestion", $"/v1/orders/{OrderId}", cancellation) is not null
            || await VisitAsync(cancellation) is not { } product)
        {
            return;
        }

        // The simulator's currency has two decimal places.
        var (sku, price) = ($"{product["productId"]}", (long)product["price"]!);
        object Units(int quantity) =>
            new { order_id = OrderId, products = new[] { new { sku, quantity, price = price / 100m } } };

        await DemoCheckouts.AddAsync(client, $"{product["currency"]}", cancellation);
        var alertId = await PayAsync(3 * price, $"{product["currency"]}", cancellation);
        await TrackAsync("Order Completed", Units(3), cancellation);
        if (alertId is not null)
        {
            var alert = await client.GetAsync<JsonNode>("fraud", $"/v1/alerts/{alertId}", cancellation);
            var verdict = new { outcome = "false_positive", note = "The customer ordered a gift while travelling." };
            await client.PostAsync("fraud", $"/v1/cases/{alert["caseId"]}/close", verdict, cancellation);
        }

        await TrackAsync("Order Updated", Units(2), cancellation);
        await TrackAsync("Order Refunded", Units(1), cancellation);
        await TrackAsync(
            "Payment Disputed", new { payment_id = PaymentId, reason = "product_not_received" }, cancellation);
        await TrackAsync("Order Cancelled", new { order_id = OrderId, reason = "Lost in the post" }, cancellation);
    }

    // Returns the recommended product that the customer clicks, or null if there is none.
    private async Task<JsonNode?> VisitAsync(CancellationToken cancellation)
    {
        var popular = await RecommendAsync("", cancellation);
        var seen = $"{(popular["items"].Rows() is [var first, ..] ? first["productId"] : null)}";
        var query = $"productId={Uri.EscapeDataString(seen)}&customerId={CustomerId}";
        var list = await RecommendAsync($"placement=product&{query}", cancellation);
        if (list["items"].Rows() is not [var item, ..])
        {
            return null;
        }

        var landing = new { path = "/gifts", utm_source = "newsletter", utm_medium = "email", utm_campaign = "gifts" };
        await TrackAsync(null, landing, cancellation, minutesAgo: 6);
        await TrackAsync("Products Searched", new { query = "gift voucher", results = 0 }, cancellation, minutesAgo: 5);
        await TrackAsync("Product Viewed", new { product_id = seen }, cancellation, minutesAgo: 2);
        var click = new { product_id = $"{item["productId"]}", recommendation_id = $"{list["recommendationId"]}" };
        await TrackAsync("Recommendation Clicked", click, cancellation);
        var path = $"/v1/products?id={Uri.EscapeDataString(click.product_id)}";
        return (await client.GetAsync("ingestion", path, cancellation)).Rows()[0];
    }

    // On a busy machine, Redis can time out, and the list then comes without the model.
    private async Task<JsonNode> RecommendAsync(string query, CancellationToken cancellation)
    {
        const int MaxAttempts = 20;
        for (var attempt = 1; ; attempt++)
        {
            var list = await client.GetAsync<JsonNode>("recommendation", $"/v1/recommendations?{query}", cancellation);
            if ((bool?)list["degraded"] != true || attempt == MaxAttempts)
            {
                return list;
            }

            await Task.Delay(TimeSpan.FromSeconds(1), cancellation);
        }
    }

    // With the failed address check, the default rules hold this payment whatever the product costs.
    private async Task<string?> PayAsync(long amount, string currency, CancellationToken cancellation)
    {
        var payment = new
        {
            PaymentId,
            OrderId,
            CustomerId,
            amount,
            currency,
            CardFingerprint = $"{CustomerId}-card",
            CardCountry = "GB",
            IpCountry = "ES",
            BillingCountry = "GB",
            ShippingCountry = "IE",
            AvsResult = "mismatch",
            Succeeded = true,
        };
        return (string?)(await client.PostAsync("fraud", "/v1/assess", payment, cancellation))!["alertId"];
    }

    // An event without a name is a page view.
    private async Task TrackAsync(string? name, object properties, CancellationToken cancellation, int minutesAgo = 0)
    {
        var sent = new
        {
            Event = name,
            UserId = CustomerId,
            AnonymousId = $"{CustomerId}-phone",
            Timestamp = clock.GetUtcNow().AddMinutes(-minutesAgo),
            Context = new { UserAgent = Phone },
            properties,
        };
        await client.PostAsync("ingestion", name is null ? "/v1/page" : "/v1/track", sent, cancellation);
    }
}
