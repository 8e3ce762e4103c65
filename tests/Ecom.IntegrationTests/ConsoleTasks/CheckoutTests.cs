using Ecom.Hosting.Keys;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Step-ups and late bank results, as the fraud team sees them.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Fraud)]
public sealed class CheckoutTests(DemoShop shop)
{
    [Fact]
    public async Task The_results_lead_to_a_completed_step_up()
    {
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud/results");
        await tab.Page.Locator("a[href*='stepUp=completed']").ClickAsync();
        await tab.Page.GetByTitle("demo-checkout-1", new() { Exact = true }).ClickAsync();

        await tab.SeeAsync("After the customer passed 3-D Secure");
        await tab.SeeAsync("issuer is liable for fraud");
        await tab.SeeAsync("Stepped up", tab.Card("Bank results"));
    }

    [Fact]
    public async Task A_repeated_event_brings_the_banks_result()
    {
        var (id, analyst) = (DemoShop.NewId("pay"), shop.As(Roles.Fraud));
        foreach (var check in new[] { null, "pass" })
        {
            var properties = new { payment_id = id, amount = 12, currency = "GBP", cvc_result = check };
            await shop.WithKey("storefront").PostAsync(
                "ingestion", "/v1/track", new { @event = "Payment Attempted", anonymousId = id, properties });
        }

        await Eventually.BeTrueAsync(async () =>
            (await analyst.GetAsync("fraud", $"/v1/decisions?search={id}")).AsArray().Count == 1
            && (await analyst.GetAsync("fraud", $"/v1/decisions/{id}"))["texts"]!["code_check"] is not null);
        await using var tab = await shop.OpenAsync(Roles.Fraud, $"/fraud/payments/{id}");
        await tab.SeeAsync("Security code: match.", tab.Card("Bank results"));
    }
}
