using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Destinations;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

[Collection(nameof(DemoShop)), Lane(Lane.People)]
public sealed class DestinationPageTests(DemoShop shop)
{
    [Fact]
    public async Task After_a_rotation_the_previous_secret_signs_only_during_the_overlap()
    {
        await using var receiver = await MailToolMock.StartAsync<ReceiverMock>();
        var api = shop.As(Roles.Marketer);
        var name = TestShop.NewId("receiver");
        var created = await api.PostAsync(
            "profiling",
            "/v1/destinations",
            new { name, receiver.Kind, receiver.Url, receiver.ApiKey, keyHeader = "X-Api-Key", isPaused = true });
        var path = $"/destinations/{created["destinationId"]}";
        try
        {
            await using var tab = await shop.OpenAsync(Roles.Marketer, path);
            await tab.Button("Rotate secret").ClickAsync();
            await tab.SubmitAsync();
            await AssertSignedAsync(await tab.Page.GetByText("whsec_").InnerTextAsync(), $"{created["secret"]}");
            await tab.CheckLayoutAsync("destination-secret");

            var rotated = await api.PostAsync("profiling", $"/v1{path}/rotate", new { overlapHours = 0 });
            await AssertSignedAsync($"{rotated["secret"]}");
            Assert.Null((await api.GetAsync("profiling", $"/v1{path}"))["secret"]);
        }
        finally
        {
            await api.DeleteAsync("profiling", $"/v1{path}?force=true");
        }

        async Task AssertSignedAsync(params string[] secrets)
        {
            receiver.Secrets = secrets;
            var test = await api.PostAsync("profiling", $"/v1{path}/test");
            Assert.Empty(receiver.Violations);
            Assert.True((bool)test["isConnected"]!);
        }
    }
}
