using System.Net;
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
        await admin.CheckLayoutAsync("contact-settings");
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
        await support.CheckLayoutAsync("contact-details");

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
