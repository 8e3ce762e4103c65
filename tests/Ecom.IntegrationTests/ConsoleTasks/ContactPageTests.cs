using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Connectors;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

[Collection(nameof(DemoShop)), Lane(Lane.Alone)]
public sealed class ContactPageTests(DemoShop shop)
{
    private const string Name = "=1+1 <b>Bold</b> Findable";
    private const string Shipping = "Kade 3, 1011 AB Amsterdam";

    [Fact]
    public async Task A_case_leads_with_the_buyer_the_goods_and_the_banks_checks()
    {
        var (id, api) = (DemoShop.NewId("order"), shop.WithKey("admin"));
        var settings = (await api.GetAsync("ingestion", "/v1/shop")).With("storeContacts", true);
        await api.PutAsync("ingestion", "/v1/shop", settings.With("orderUrl", "https://shop.example/orders/{id}"));
        var traits = new { name = "Maya Holt", email = $"{id}@example.com", address = "14 Mill Lane, York YO1 7HH" };
        var products = new[] { new { product_id = "p-0001", price = 240, quantity = 2 } };
        var properties = new { order_id = id, shipping = 9, products, shipping_address = Shipping };
        await api.PostAsync(
            "ingestion",
            "/v1/track",
            new { @event = "Order Completed", anonymousId = id, context = new { traits }, properties });
        var held = await api.PostAsync("fraud", "/v1/assess", JsonNode.Parse($$"""
            {"paymentId": "{{id}}", "orderId": "{{id}}", "email": "{{traits.email}}", "amount": 48900,
             "currency": "GBP", "cardFingerprint": "{{id}}", "cardScheme": "visa", "cardCountry": "US",
             "billingAddress": "{{traits.address}}", "billingCountry": "GB", "ipCountry": "BR",
             "shippingAddress": "{{Shipping}}", "shippingCountry": "NL",
             "avsResult": "mismatch", "cvcResult": "match", "threeDsResult": "failed", "succeeded": true}
            """));
        var page = $"/fraud/cases/{(await api.GetAsync("fraud", $"/v1/alerts/{held["alertId"]}"))["caseId"]}";

        await using var tab = await shop.OpenAsync(Roles.Admin, page);
        await tab.SeeAsync(traits.address, tab.Card("Buyer"));
        await tab.SeeAsync(Shipping, tab.Card("Buyer"));
        await tab.SeeAsync("Not to the billing address", tab.Card("Buyer"));
        await tab.SeeAsync("£480.00", tab.Card("Goods"));
        await tab.SeeAsync("Mismatch", tab.Card("Card and bank checks"));
        await Assertions.Expect(tab.Link("Open order in shop"))
            .ToHaveAttributeAsync("href", $"https://shop.example/orders/{id}");
        await tab.CheckLayoutAsync("fraud-case-order");

        await using var analyst = await shop.OpenAsync(Roles.Fraud, page);
        await analyst.SeeAsync("£480.00", analyst.Card("Goods"));
        await Assertions.Expect(analyst.Card("Buyer")).Not.ToContainTextAsync(traits.name);
        await Assertions.Expect(analyst.Card("Buyer")).Not.ToContainTextAsync(Shipping);
    }

    [Fact]
    public async Task A_name_is_found_shown_and_exported_as_text_only_with_the_permission()
    {
        var (id, api) = (DemoShop.NewId("named"), shop.WithKey("admin"));
        await api.PutAsync(
            "ingestion", "/v1/shop", (await api.GetAsync("ingestion", "/v1/shop")).With("storeContacts", false));
        await using var admin = await shop.OpenAsync(Roles.Admin, "/settings");
        await admin.Button("Store contact details").ClickAsync();
        await admin.SubmitAsync();
        await admin.SeeAsync("stores them encrypted");
        await admin.Button("Set links").ClickAsync();
        await admin.FillAsync("Customer URL", "https://shop.example/admin/{id}", admin.Dialog);
        await admin.SubmitAsync();
        var traits = new { Name, email = $"{id}@example.com", region = id, consents = new { marketing = true } };
        await api.PostAsync("ingestion", "/v1/identify", new { userId = id, traits });
        var saved = await api.PostAsync(
            "profiling", "/v1/audiences", new { name = id, purpose = "marketing", condition = $"region == \"{id}\"" });
        var audience = $"/audiences/{saved["audience"]!["audienceId"]}";
        await Eventually.ReadAsync(() => api.GetAsync("profiling", $"/v1{audience}"), one => (int?)one["size"] == 1);

        await using var support = await shop.OpenAsync(Roles.Support, "/customers");
        await support.Page.GetByPlaceholder("Name, id").FillAsync("findable");
        await support.Page.Keyboard.PressAsync("Enter");
        await support.Link(Name).ClickAsync();
        await support.SeeAsync(traits.email, support.Card("Contact details"));
        await Assertions.Expect(support.Link("Open customer in shop"))
            .ToHaveAttributeAsync("href", $"https://shop.example/admin/{id}");

        await admin.GoToAsync(audience);
        await admin.Link(Name).First.WaitForAsync();
        await admin.Button("Export").ClickAsync();
        await admin.Dialog.GetByLabel("Add names and addresses").CheckAsync();
        var file = await admin.DownloadAsync(admin.Button("Download CSV", admin.Dialog));
        using var refused =
            await shop.As(Roles.Marketer).SendAsync(HttpMethod.Get, "profiling", $"/v1{audience}/export?contacts=true");

        Assert.Matches($"{id},{traits.email},\"?'{Regex.Escape(Name)}", file);
        await shop.As(Roles.Admin).AssertAuditedAsync("ingestion", operation => operation.Id == "ReadContacts");
        Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
    }
}
