using Ecom.Cli.Infrastructure;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>A merchandiser's tasks.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Recommendations)]
public sealed class MerchandisingPageTests(DemoShop shop) : MerchandisingTest(shop)
{
    [Fact]
    public async Task A_merchandiser_previews_a_list_and_asks_why_and_why_not()
    {
        var soldOut = DemoShop.NewId("vase");
        await Shop.WithKey("importer").PutAsync(
            "ingestion", $"/v1/products/{soldOut}", new { name = $"<b>{soldOut}</b>", price = 5, stock = 0 });
        await using var tab = await Shop.OpenAsync(Roles.Merchandiser, "/recommendations");
        await tab.SeeAsync("Because you");
        await tab.CheckLayoutAsync("recommendations");

        await tab.Page.GetByRole(AriaRole.Link, new() { Name = "Why?" }).First.ClickAsync();
        await tab.SeeAsync("is shown at position 1.");
        await Eventually.BeTrueAsync(async () =>
        {
            using var known = await Api.SendAsync(
                HttpMethod.Get, Service, $"/v1/recommendations?placement=product&productId={soldOut}");
            return known.IsSuccessStatusCode;
        });
        await tab.PickProductAsync(soldOut, tab.Page.GetByLabel("Why not this one?").First);
        await tab.SeeAsync($"<b>{soldOut}</b> is not shown, because it is sold out");

        await Expect(tab.Page.GetByLabel("Customer id")).ToHaveValueAsync("sample-1");
        await tab.GoToAsync($"/recommendations?visitor=browser&id={Guid.NewGuid()}");
        await tab.SeeAsync("This list is not personal");
        await tab.Page.GetByLabel("Placement", new() { Exact = true }).SelectOptionAsync("product");
        await Expect(tab.Page.GetByText("Similar to").Or(tab.Page.GetByText("Goes with")).First).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_merchandiser_sees_why_a_product_is_not_listed_and_overrules_it()
    {
        var id = $"{Placement}-hidden";
        await Shop.WithKey("importer")
            .PutAsync("ingestion", $"/v1/products/{id}", new { name = id, stock = 0, listed = false });
        await using var tab = await Shop.OpenAsync(Roles.Merchandiser, $"/products?show=unlisted&search={id}");
        await Expect(tab.Row(id)).ToContainTextAsync("Your shop hides it");
        await tab.CheckLayoutAsync("unlisted-products");

        await tab.Button("List", tab.Row(id)).ClickAsync();
        await tab.SeeAsync("No products found");

        await using var product = await Shop.OpenAsync(Roles.Merchandiser, $"/products/{id}");
        await product.Button("Follow the shop again").ClickAsync();
        await product.SeeAsync("This is not listed, so it is never recommended. Your shop hides it.");
    }

    [Fact]
    public async Task A_merchandiser_sees_the_effect_of_a_pin_before_saving_it()
    {
        await using var tab = await Shop.OpenAsync(
            Roles.Merchandiser, $"/recommendations?placement={Placement}&visitor=new");
        var cards = tab.Page.GetByRole(AriaRole.Article);
        var name = (await cards.Last.GetAttributeAsync("aria-label"))!;

        await tab.Button("Pin", cards.Last).ClickAsync();
        await tab.FillAsync("Position", "0", tab.Dialog);
        await tab.SeeAsync("Must be between 1 and 200", tab.Dialog);
        await tab.FillAsync("Position", "2", tab.Dialog);
        await Expect(tab.Dialog.GetByLabel("After").Locator("li").Nth(1)).ToContainTextAsync(name);
        Assert.All(await PreviewAsync(), item => Assert.Empty(item!["rules"]!.AsArray()));
        await tab.SubmitAsync();
        await tab.SeeAsync("Pinned", cards.Nth(1));
        Assert.Equal(name, (string?)(await ServeAsync())["items"]![1]!["name"]);

        await cards.Nth(1).GetByText("Why?").ClickAsync();
        await tab.SeeAsync("is shown at position 2.");
        await tab.Button("Hide", cards.Nth(1)).ClickAsync();
        await tab.SeeAsync("Removed", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("is not shown, because a rule hides it.");
    }

    [Fact]
    public async Task The_second_of_two_editors_is_warned_and_loses_nothing()
    {
        var path = $"/recommendations/placements/{Placement}";
        await using var first = await Shop.OpenAsync(Roles.Merchandiser, path);
        await using var second = await Shop.OpenAsync(Roles.Merchandiser, path, number: 2);
        await second.Button("Edit settings").ClickAsync();
        await second.FillAsync("Product count", "7", second.Dialog);
        await first.Button("Edit settings").ClickAsync();
        await first.FillAsync("Product count", "6", first.Dialog);
        await first.Button("Estimate the click rate", first.Dialog).ClickAsync();
        await first.SeeAsync("say too little about these settings");
        await first.SubmitAsync();

        await second.Button("Save", second.Dialog).ClickAsync();

        await second.SeeAsync("Someone changed this after you opened it");
        Assert.Equal(6, (await PreviewAsync()).Count);
        await second.SubmitAsync();
        await second.SeeAsync("7 products", second.Card("Settings"));
        await Expect(second.Card("History")).ToContainTextAsync(new System.Text.RegularExpressions.Regex(@"6\s+→\s+7"));
    }

    [Fact]
    public async Task A_merchandiser_creates_a_placement_and_gives_it_a_rule()
    {
        await Api.DeleteAsync(Service, $"/v1/placements/{Placement}");
        await using var tab = await Shop.OpenAsync(Roles.Merchandiser, "/recommendations/placements");
        await tab.Button("New placement").ClickAsync();
        await tab.FillAsync("Name", "home", tab.Dialog);
        await tab.Button("Save", tab.Dialog).ClickAsync();
        await tab.SeeAsync("A placement with this name exists already.");
        await tab.FillAsync("Name", Placement, tab.Dialog);
        await tab.FillAsync("Filter", "price > 9.99", tab.Dialog);
        await tab.SeeAsync("column 9: Add your currency");
        await tab.FillAsync("Filter", "id in (\"p-0001\", \"p-0002\") or price > 999", tab.Dialog);
        await tab.SeeAsync("products on sale");
        await tab.FillAsync("Attributes to return", "colour,weight_g", tab.Dialog);
        await tab.FillAsync("Language", "sv", tab.Dialog);
        await tab.FillAsync("Your own reason texts", "sv popular: Just nu: populär", tab.Dialog);
        await tab.CheckLayoutAsync("placement-form");
        await tab.SubmitAsync();
        await tab.SeeAsync("or fewer if too few match a filter");
        await tab.SeeAsync("colour, weight_g");
        await using (var preview = await Shop.OpenAsync(
            Roles.Merchandiser, $"/recommendations?placement={Placement}&visitor=new"))
        {
            await preview.SeeAsync("Just nu: populär");
        }

        await tab.Button("New rule").ClickAsync();
        await tab.FillAsync("Title", "<i>Premium</i>", tab.Dialog);
        await tab.Button("Save draft", tab.Dialog).ClickAsync();
        await tab.SeeAsync("Provide a condition");
        await tab.FillAsync("Price from", "49.90", tab.Dialog);
        await tab.SubmitAsync();
        await tab.Button("Edit").ClickAsync();
        await tab.PickProductAsync("p-0001");
        await tab.SeeAsync("Remove", tab.Dialog);
        await tab.SubmitAsync();
        await Expect(tab.Row("<i>Premium</i>").GetByRole(AriaRole.Link)).ToHaveCountAsync(1);
        await Expect(tab.Row("<i>Premium</i>")).ToContainTextAsync("49.90");
        await tab.CheckLayoutAsync("placement");
        await tab.Button("Activate").ClickAsync();
        await tab.SeeAsync("No lists were served last week");
        await tab.SubmitAsync();
        await tab.Button("Retire").ClickAsync();
        await tab.SubmitAsync();
        await tab.SeeAsync("No rules apply here");

        await tab.Button("Add accessories").ClickAsync();
        await tab.PickProductAsync("p-0001", tab.Dialog.GetByLabel("Add a product").First);
        await tab.FillAsync("Page: categories", "Kitchen", tab.Dialog);
        await tab.CheckLayoutAsync("accessories");
        await tab.SubmitAsync();
        await Expect(tab.Row("Show first")).ToContainTextAsync("Category: Kitchen");

        await tab.Button("Delete").ClickAsync();
        await tab.FillAsync("Reason", "Not used", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("Filled from");
    }

    [Fact]
    public async Task The_preview_shows_the_pictures_that_the_browser_may_load()
    {
        const string Secure = "https://localhost/vase.svg";
        string[] urls = [Secure, $"{Shop.Console}icon.svg", "http://localhost/vase.svg"];
        foreach (var (index, url) in urls.Index())
        {
            var product = new { name = "Vase", brand = Placement, price = 5, image_url = url };
            await Shop.WithKey("importer").PutAsync("ingestion", $"/v1/products/{Placement}-{index}", product);
        }

        var settings = new { sources = new[] { "catalogue" }, filter = $"brand == \"{Placement}\"" };
        await Api.PutAsync(Service, $"/v1/placements/{Placement}", settings);
        await Eventually.ReadAsync(PreviewAsync, items => items.Count == urls.Length);
        await using var tab = await Shop.OpenAsync(Roles.Merchandiser, "/not-found");
        var file = Path.Combine(Repository.Root, "services", "console", "wwwroot", "icon.svg");
        await tab.Page.RouteAsync(
            Secure, route => route.FulfillAsync(new() { Path = file, ContentType = "image/svg+xml" }));

        await tab.GoToAsync($"/recommendations?placement={Placement}&visitor=new");

        await Expect(tab.Page.GetByRole(AriaRole.Article)).ToHaveCountAsync(urls.Length);
        var loaded = await tab.Page.Locator("article img").EvaluateAllAsync<string[]>(
            "all => Promise.all(all.map(picture => picture.decode().then(() => picture.src, () => 'broken')))");
        await tab.Page.UnrouteAsync(Secure);
        Assert.Equal(urls[..2].Order(), loaded.Order());
        foreach (var (index, _) in urls.Index())
        {
            var retired = new { name = "Vase", active = false };
            await Shop.WithKey("importer").PutAsync("ingestion", $"/v1/products/{Placement}-{index}", retired);
        }
    }

    [Fact]
    public async Task A_new_experiment_needs_only_a_placement_a_change_and_a_goal()
    {
        var earlier = new { Placement, owner = "test", arms = new[] { new { name = "a" }, new { name = "b" } } };
        await Api.PutAsync(Service, $"/v1/experiments/{Placement}-test-1", earlier);
        await using var tab = await Shop.OpenAsync(Roles.Merchandiser, "/recommendations/experiments");
        await Expect(tab.Page.Locator(".tabs a")).ToHaveTextAsync(["Preview", "Placements", "Experiments"]);
        await tab.Button("New experiment").ClickAsync();
        await Expect(tab.Dialog.Locator("input, select, textarea")).ToHaveCountAsync(3);

        await tab.Dialog.GetByLabel("Change to test").SelectOptionAsync("Trending first");
        await tab.Dialog.GetByLabel("Placement", new() { Exact = true }).SelectOptionAsync(Placement);
        await tab.Dialog.GetByLabel("Goal").SelectOptionAsync("buy");
        await tab.CheckLayoutAsync("new-experiment");
        await Expect(tab.Dialog.GetByLabel("Change to test")).ToHaveValueAsync("Trending first");
        await tab.SubmitAsync();

        await Expect(tab.Button("Start")).ToBeVisibleAsync();
        var plan = (await Api.GetAsync(Service, "/v1/experiments")).AsArray()
            .Single(one => $"{one!["name"]}" == $"{Placement}-test-2")!["plan"]!;
        var variant = plan["arms"]![1]!["settings"]!;
        Assert.Equal(("buy", 5), ((string?)plan["metric"], (int)variant["count"]!));
        Assert.Equal(["trending", "popular"], variant["sources"]!.AsArray().GetValues<string>());
        Assert.Null(plan["arms"]![0]!["settings"]);
    }

    [Fact]
    public async Task A_merchandiser_runs_an_experiment_and_applies_the_winner()
    {
        await using var tab = await Shop.OpenAsync(Roles.Merchandiser, "/recommendations/experiments");
        await tab.Button("New experiment").ClickAsync();
        await tab.Button("Show all options", tab.Dialog).ClickAsync();
        await tab.FillAsync("Name", $"Short {Placement}", tab.Dialog);
        await tab.Dialog.GetByLabel("Placement", new() { Exact = true }).SelectOptionAsync(Placement);
        await Expect(tab.Dialog.GetByLabel("Product count")).ToHaveValueAsync("5");
        await tab.FillAsync("Product count", "3", tab.Dialog);
        await tab.FillAsync("Window", "0.001", tab.Dialog);
        await tab.FillAsync("Planned visitors", "5", tab.Dialog);
        await tab.Button("Save draft", tab.Dialog).ClickAsync();
        await tab.SeeAsync("Planned visitors: Must be between 200");
        await tab.FillAsync("Planned visitors", "200", tab.Dialog);
        await tab.SubmitAsync();
        await tab.Button("Edit draft").ClickAsync();
        await tab.Card("Variant 1").GetByLabel("Rules", new() { Exact = true }).SelectOptionAsync("own");
        await tab.Button("Add a guard rail", tab.Dialog).ClickAsync();
        await tab.FillAsync("By more than", "2", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("at most 2.0 points worse");
        await tab.Button("Start").ClickAsync();
        await tab.SeeAsync("Too little data to tell.");

        await SendVisitorsAsync();
        await Eventually.BeTrueAsync(async () =>
            $"{(await Api.GetAsync(Service, $"/v1/experiments/short-{Placement}/results"))["verdict"]}" == "Variant 1");
        await tab.GoToAsync(tab.Page.Url);
        await tab.SeeAsync("“Variant 1” wins.");
        await tab.CheckLayoutAsync("experiment");
        await tab.Button("Apply a winner").ClickAsync();
        await tab.SubmitAsync();

        await tab.SeeAsync("Stopped", tab.Card("Verdict"));
        Assert.Equal(3, (await PreviewAsync()).Count);
    }

    [Fact]
    public async Task A_viewer_sees_the_earnings_and_can_change_nothing()
    {
        await Eventually.BeTrueAsync(async () =>
            (await Api.GetAsync(Service, "/v1/metrics/placements")).AsArray().Any(day => (long)day!["revenue"]! > 0));
        await using var tab = await Shop.OpenAsync(Roles.Viewer, "/recommendations/results");
        await tab.SeeAsync("Credited sales by day");
        await tab.CheckLayoutAsync("recommendation-results");

        await tab.Link("Home", tab.Card("By placement")).ClickAsync();
        await tab.SeeAsync("Product of the month");
        await Expect(tab.Page.Locator("main button")).ToHaveCountAsync(0);
        await tab.GoToAsync("/recommendations/placements/unknown");
        await tab.SeeAsync("There is no such placement");
        await tab.GoToAsync("/recommendations/experiments/unknown");
        await tab.SeeAsync("There is no such experiment");
    }

    // Serves exactly 100 visitors in each arm. 60 of the variant's click, and 10 of the control's.
    private async Task SendVisitorsAsync()
    {
        await PreviewAsync();
        var left = new Dictionary<string, int> { ["Control"] = 100, ["Variant 1"] = 100 };
        var batch = new List<object>();
        while (left.Values.Max() > 0)
        {
            var (anonymousId, timestamp) = (DemoShop.NewId("browser"), TimeProvider.System.GetUtcNow());
            var arm = $"{(await ServeAsync($"anonymousId={anonymousId}&preview=true"))["arm"]}";
            if (left[arm]-- <= 0)
            {
                continue;
            }

            var list = await ServeAsync($"anonymousId={anonymousId}");
            if (left[arm] < (arm == "Control" ? 10 : 60))
            {
                var product = list["items"]![0]!["productId"];
                var properties = new { product_id = product, recommendation_id = list["recommendationId"] };
                batch.Add(new { Event = "Recommendation Clicked", anonymousId, timestamp, properties });
            }
        }

        await Shop.WithKey("storefront").PostAsync("ingestion", "/v1/batch", new { batch });
    }
}
