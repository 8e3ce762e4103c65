using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

[Collection(nameof(DemoShop)), Lane(Lane.Fraud)]
public sealed class FraudLookupTests(DemoShop shop)
{
    [Fact]
    public async Task An_analyst_uploads_tries_and_removes_a_file()
    {
        var database = MaxMindFile.Write(("2001:db8:100c::/48", """{"country":{"iso_code":"NL"}}"""));
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/settings/lookups");
        var card = tab.Card("IP countries");

        await tab.Button("Upload", card).ClickAsync();
        await Assertions.Expect(tab.Dialog.Locator("form :focus")).ToHaveCountAsync(1);
        await UploadAsync(database[..^20]);
        await tab.SeeAsync("its end is missing", tab.Dialog);
        await UploadAsync(database);
        await tab.SeeAsync("1 network", card);
        await Assertions.Expect(tab.Dialog).ToBeHiddenAsync();

        await tab.FillAsync("Value", "2001:db8:100c::7", tab.Card("Try a value"));
        await tab.Button("Look up").ClickAsync();
        await tab.SeeAsync("Country: Netherlands.");
        await tab.CheckLayoutAsync("fraud-lookups");

        await tab.Button("Remove", card).ClickAsync();
        await tab.SubmitAsync();
        await tab.SeeAsync("No file", card);

        async Task UploadAsync(byte[] bytes)
        {
            await tab.Dialog.Locator("[type=file]").SetInputFilesAsync(
                new FilePayload { Name = "countries.mmdb", MimeType = "application/octet-stream", Buffer = bytes });
            await tab.Button("Upload", tab.Dialog).ClickAsync();
        }
    }
}
