using System.Net;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

[Collection("System")]
[Trait("Category", "System")]
public sealed class ComposeTests(ComposeStack stack) : IClassFixture<ComposeStack>
{
    [Fact]
    public async Task The_demo_and_an_import_survive_a_Redis_crash_and_a_restore_into_empty_volumes()
    {
        // This client keeps the first admin key, which must work again after the restore.
        using var client = stack.Connect();
        var customer = await AssertDemoWorksAsync(client);
        var yesterday = TimeProvider.System.GetUtcNow().AddDays(-1);
        await File.WriteAllTextAsync(stack.GetPath("orders.csv"), $"""
            order_id,customer_id,date,product_id,name,quantity,price
            imported-1,imported,{yesterday:yyyy-MM-dd},imported-mug,Mug,2,7.50
            """);
        await stack.RunAsync("import", "orders.csv", "--yes", "--no-training");
        await new Backlog(client).DrainAsync(_ => { }, default);

        await stack.ComposeAsync("kill", "redis");
        await stack.ComposeAsync("up", "--wait", "redis");
        await stack.RunAsync("verify");

        await stack.RunAsync("backup", "backups/first");
        var hashKey = stack.Secrets.HashKey;
        await stack.ComposeAsync("down", "--volumes");
        Directory.Delete(stack.Secrets.Root, recursive: true);
        await stack.ComposeAsync("run", "--rm", "setup");
        await stack.RunAsync("restore", "backups/first");
        await stack.ComposeAsync("up", "--wait");
        await stack.RunAsync("verify");

        Assert.Equal(hashKey, stack.Secrets.HashKey);
        Assert.NotNull(await client.GetAsync("profiling", "/v1/customers/imported/profile", default));
        await Eventually.ReadAsync(
            () => client.GetAsync("recommendation", $"/v1/recommendations?customerId={customer}", default),
            list => (string?)list!["items"]![0]!["source"] == "personal");
        var payment = new { paymentId = "first", customerId = "new", amount = 700, currency = "GBP" };
        Assert.Equal("Allow", (string?)(await client.PostAsync("fraud", "/v1/assess", payment, default))!["decision"]);
    }

    [Fact]
    public async Task Containers_are_read_only_have_memory_limits_and_show_no_secret()
    {
        var containers = await stack.InspectAsync();

        Assert.All(containers, container => Assert.True((bool)container!["HostConfig"]!["ReadonlyRootfs"]!));
        Assert.Equal(
            ServiceDefinition.All.Count - 2,
            containers.Count(container => (long)container!["HostConfig"]!["Memory"]! == 512 << 20));
        var secrets = Directory.GetFiles(Path.Combine(stack.Secrets.Root, "cli"), "*_PASSWORD").Select(File.ReadAllText)
            .Concat(stack.Secrets.ReadClearKeys().Values).Append(stack.Secrets.HashKey);
        var text = containers.ToJsonString() + await stack.ComposeAsync("logs");
        Assert.DoesNotContain(secrets, secret => secret.Length > 0 && text.Contains(secret, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("forecasting", "lightgbm")]
    [InlineData("training", "lightgbm")]
    [InlineData("training", "libtorch")]
    public async Task The_image_loads_its_native_libraries(string service, string library)
    {
        using var client = stack.Connect();

        await Eventually.ReadAsync(
            async () => (await client.TryReadHealthAsync(service, default)).Rows()
                .Single(check => (string?)check["name"] == library),
            check => (string?)check["status"] == "Healthy" && check["description"] is null);
    }

    [Fact]
    public async Task The_servers_read_the_shared_settings()
    {
        Assert.Equal("off", await stack.ComposeAsync("exec", "postgres", "psql", "-U", "postgres", "-Atc", "show jit"));
        Assert.Equal(
            "appendonly\nyes", await stack.ComposeAsync("exec", "redis", "redis-cli", "config", "get", "appendonly"));
        Assert.Contains(
            "delivery-limit",
            await stack.ComposeAsync("exec", "rabbitmq", "rabbitmqctl", "list_policies", "-p", "ecom"),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_BI_login_is_managed_only_in_the_env_file()
    {
        var failure = await Assert.ThrowsAsync<SetupException>(() => stack.RunAsync("bi", "enable"));

        Assert.Contains("BI_PASSWORD", failure.Message, StringComparison.Ordinal);
    }

    /// <returns>A customer with personal recommendations.</returns>
    private async Task<string> AssertDemoWorksAsync(SystemClient client)
    {
        var runs = (await client.GetAsync("training", "/v1/runs", default)).Rows()
            .Select(run => $"{run["trainer"]} {run["state"]}{run["error"]}").ToArray();
        Assert.All(DemoRun.Models, model => Assert.True(
            runs.Contains($"{model.Trainer} succeeded"), string.Join('\n', runs)));
        var results = JsonNode.Parse(await File.ReadAllTextAsync(stack.GetPath("demo.json")))!;
        Assert.Equal("personal", (string?)results["recommendations"]!["items"]![0]!["source"]);
        Assert.Equal(3, results["forecasts"]!.AsArray().Count);
        Assert.NotEmpty(results["fraudAlerts"]!.AsArray());

        var links = stack.DemoOutput.Split()
            .Where(word => word.StartsWith($"{client.Address("console")}", StringComparison.Ordinal))
            .Where(word => !word.EndsWith("/shop", StringComparison.Ordinal))
            .ToArray();
        Assert.Equal(2, links.Length);
        using var http = new HttpClient();
        using var page = await http.GetAsync(new Uri(links[^1]));
        Assert.Equal(HttpStatusCode.OK, page.StatusCode);
        await InstalledConsole.AssertWorksAsync(client);

        // A container that exceeds its memory limit is restarted.
        Assert.All(await stack.InspectAsync(), container => Assert.Equal(0, (int)container!["RestartCount"]!));
        return (string)results["customer"]!;
    }
}
