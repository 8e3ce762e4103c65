using Ecom.Hosting.Keys;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class CataloguePageTests(DemoShop shop)
{
    [Fact]
    public async Task An_unknown_product_is_reported_until_it_is_sent_and_then_shows_its_details()
    {
        var (id, group) = (DemoShop.NewId("shirt-m"), DemoShop.NewId("shirt"));
        var storefront = shop.WithKey("storefront");
        await storefront.PostAsync("ingestion", "/v1/track", new
        {
            @event = "Order Completed",
            anonymousId = id,
            properties = new { order_id = DemoShop.NewId("order"), product_id = id, price = 40 },
        });
        await using var tab = await shop.OpenAsync(Roles.Ops, "/data-health");
        await tab.SeeAsync("storefront", tab.Card("Senders"));
        await tab.SeeAsync("Send userId with each order", tab.Card("Unmatched customers"));
        await tab.SeeAsync("Add it to the catalogue", tab.Card("Unknown products"));
        await tab.CheckLayoutAsync("data-health");

        await storefront.PutAsync("ingestion", $"/v1/products/{id}", new
        {
            name = "Linen shirt, M",
            names = new { de = "Leinenhemd, M" },
            group,
            group_name = "Linen shirt",
            options = new { size = "M", colour = "Ochre" },
            category = new[] { "Men / Shirts", "Sale" },
            attributes = new { vegan = true },
            description = "Washed <b>linen</b> with a loose fit.",
            url = "https://shop.example/shirt",
            image_url = "https://shop.example/shirt.jpg",
            stock_by_location = new { Leeds = 400, Bath = 5 },
            components = new[] { new { product_id = "p-0001", quantity = 2 } },
            active = false,
        });
        await tab.GoToAsync($"/products?category=sale&search=ochre+{group}");
        await tab.Row(id).GetByRole(AriaRole.Link).ClickAsync();
        foreach (var text in new[] { "<b>linen</b>", "Leinenhemd", "Ochre", "Vegan", "Sale", "Leeds", "2 ×" })
        {
            await tab.SeeAsync(text, tab.Card("Details"));
        }

        await Expect(tab.Page.GetByText("Open in the shop")).ToHaveAttributeAsync("href", "https://shop.example/shirt");
        await tab.CheckLayoutAsync("product-variant");
        await tab.Card("Details").GetByText("Linen shirt").ClickAsync();
        await tab.SeeAsync("405", tab.Card("Variants"));
    }
}
