using System.Net;
using Ecom.Cli.Demo;
using Ecom.IntegrationTests.ConsoleTasks;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

[Collection(nameof(ChartSystem))]
[Trait("Category", "System")]
public sealed class ChartTests(ChartSystem system)
{
    [Fact]
    public async Task The_demo_verifies_after_an_upgrade_and_stays_within_the_memory_limits()
    {
        await system.DeployAsync();

        await system.RunCommandAsync("status");
        await system.RunCommandAsync("verify");
        Assert.All(system.Replicas.CountBy(replica => replica.Service), service => Assert.Equal(2, service.Value));
        Assert.All(system.Replicas, replica => Assert.InRange(replica.PeakMemory, 1, replica.MemoryLimit));
    }

    [Fact]
    public async Task A_sign_in_link_opens_a_working_console()
    {
        using var client = new SystemClient(system.Installation);

        await InstalledConsole.AssertWorksAsync(client);
    }

    [Fact]
    public async Task One_console_accepts_the_form_and_the_session_of_the_other()
    {
        var (one, other) = GetAddresses("console");
        using var browser = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false });
        using var before = await browser.GetAsync($"{one}account");
        var page = await browser.GetStringAsync($"{one}login");
        using var form = new FormUrlEncodedContent(new Dictionary<string, string>
        {
            ["key"] = system.GetKey("admin"),
            ["__RequestVerificationToken"] = page.Split("__RequestVerificationToken\" value=\"")[1].Split('"')[0],
        });

        using var signIn = await browser.PostAsync($"{other}login", form);

        using var after = await browser.GetAsync($"{one}account");
        Assert.Equal((HttpStatusCode.Found, HttpStatusCode.OK), (before.StatusCode, after.StatusCode));
    }

    [Theory]
    [InlineData("recommendation")]
    [InlineData("segments")]
    [InlineData("purchases")]
    public async Task Both_replicas_of_training_serve_a_model(string model)
    {
        var (one, other) = GetAddresses("training");
        using var http = system.CreateClient("training");
        var path = $"v1/models/{model}/versions/1/artefact";

        var file = await http.GetByteArrayAsync(one + path);

        Assert.NotEmpty(file);
        Assert.Equal(file, await http.GetByteArrayAsync(other + path));
    }

    [Fact]
    public async Task The_ingress_routes_reach_only_what_Compose_publishes()
    {
        var ingestion = system.Resolve("https://api.shop.example/ingestion");
        using var shop = system.CreateClient("ingestion", "storefront");
        using var visitor = new HttpClient();

        using var sent = await shop.PostAsJsonAsync($"{ingestion}/v1/page", new { anonymousId = "behind-ingress" });
        using var settings = await shop.GetAsync($"{ingestion}/v1/shop");
        using var health = await visitor.GetAsync($"{system.Resolve("https://console.shop.example")}/health/ready");

        Assert.True(sent.IsSuccessStatusCode, await sent.Content.ReadAsStringAsync());
        Assert.Equal((HttpStatusCode.NotFound, HttpStatusCode.NotFound), (settings.StatusCode, health.StatusCode));
    }

    [Fact]
    public async Task The_pod_of_the_command_rotates_complete_backups_without_their_secrets()
    {
        var byHand = Directory.CreateDirectory(Path.Combine(system.Backups, "by-hand"));

        for (var taken = 0; taken < 3; taken++)
        {
            await system.RunCommandAsync("backup");
        }

        var kept = Directory.GetDirectories(system.Backups, "scheduled-*").Select(Path.GetFileName).Order().ToArray();
        Assert.Equal(2, kept.Length);
        Assert.Empty(Directory.GetFiles(system.Backups));
        Assert.True(Directory.Exists(byHand.FullName));
        await system.RunCommandAsync("restore", $"/backups/{kept[1]}", "--check");
    }

    private (Uri One, Uri Other) GetAddresses(string service) => (
        system.Replicas.First(replica => replica.Service == service).Address,
        system.Replicas.Last(replica => replica.Service == service).Address);
}
