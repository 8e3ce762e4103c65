using System.Net;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Pack;
using Ecom.Cli.Services;
using Ecom.Cli.Training;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

[Collection("System")]
[Trait("Category", "System")]
public sealed partial class ComposeTests(ComposeStack stack) : IClassFixture<ComposeStack>
{
    [Fact]
    public async Task The_demo_and_an_import_survive_a_Redis_crash_and_a_restore_into_empty_volumes()
    {
        // This client keeps the first admin key, which must work again after the restore.
        using var client = stack.Connect();
        var customer = await AssertDemoWorksAsync(client);
        var yesterday = TimeProvider.System.GetUtcNow().AddDays(-1);
        await File.WriteAllTextAsync(stack.GetPath("orders.csv"), $"""
            order_id,customer_id,date,product_id,name,quantity,unit_price
            imported-1,imported,{yesterday:yyyy-MM-dd},imported-mug,Mug,2,7.50
            """);
        await stack.RunAsync("import", "orders.csv", "--yes", "--no-training");
        await new Backlog(client).DrainAsync(_ => { }, default);

        await stack.ComposeAsync("kill", "redis");
        await stack.ComposeAsync("up", "--wait", "redis");
        await stack.RunAsync("verify");

        // These are also the steps of a major upgrade of the servers.
        await stack.ComposeAsync("down");
        await stack.ComposeAsync("run", "--rm", "setup");
        Assert.Single(Directory.GetDirectories(stack.GetPath("backups"), "scheduled-*"));
        await stack.RunAsync("backup", "backups/first");
        Assert.Empty(Directory.GetFiles(stack.GetPath("backups")));
        var hashKey = stack.Secrets.HashKey;
        await stack.ComposeAsync("down", "--volumes");
        Directory.Delete(stack.Secrets.Root, recursive: true);
        await stack.ComposeAsync("run", "--rm", "setup");
        await stack.RunAsync("restore", "backups/first");
        await stack.ComposeAsync("up", "--wait");
        await stack.RunAsync("verify");
        Assert.Contains("paused after a restore", await stack.RunAsync("status"), StringComparison.Ordinal);
        await stack.RunAsync("resume");

        Assert.Equal(hashKey, stack.Secrets.HashKey);
        Assert.NotNull(await client.GetAsync("profiling", "/v1/customers/imported/profile", default));
        await Eventually.ReadAsync(
            () => client.GetAsync("recommendation", $"/v1/recommendations?customerId={customer}", default),
            list => list!["items"].Rows().Any(IsPersonal));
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

    // The rest is for the kernel, Docker, the proxy and the programs' files.
    [Fact]
    public void The_demo_fits_into_4_GiB() => Assert.InRange(stack.DemoMebibytes, 1_024, 3_072);

    [Theory]
    [InlineData("forecasting", "lightgbm", null)]
    [InlineData("training", "lightgbm", null)]
    [InlineData("training", "libtorch", "libtorch is not installed. Only the trainers vae and ncf need it.")]
    public async Task The_images_have_LightGBM_but_not_libtorch(string service, string library, string? notice) =>
        Assert.Equal(("Healthy", notice), await ReadCheckAsync(service, library));

    [Fact]
    public async Task Without_LightGBM_training_is_healthy_and_trains_the_tree_models_of_the_demo()
    {
        const string Library = "/app/runtimes/linux-x64/native/lib_lightgbm.so";
        using var client = stack.Connect();
        await stack.ComposeWithAsync(
            $"training: {{ volumes: ['/dev/null:{Library}:ro'] }}", "up", "--wait", "--no-deps", "training");
        try
        {
            var (status, notice) = await ReadCheckAsync("training", "lightgbm");
            var errors = await new TrainingRuns(client, "test")
                .RunAsync([DemoRun.Fraud, new("purchases")], _ => { }, default);

            Assert.Equal("Healthy", status);
            Assert.StartsWith("Trees are trained with FastTree.", notice, StringComparison.Ordinal);
            Assert.All(errors.Values, Assert.Null);
        }
        finally
        {
            await stack.ComposeAsync("up", "--wait", "--no-deps", "training");
        }
    }

    [Fact]
    public async Task Packed_images_have_the_licence_texts_and_libtorch_on_request()
    {
        var build = new ImageBuild("localhost/ecom-test", new Release("0.0.0", "0", Address: null)) { Deep = true };

        var images = await build.RunAsync(stack.GetPath(""), _ => { }, default);

        Assert.Equal(ServiceDefinition.All.Count + 1, images.Count);
        foreach (var image in images)
        {
            await RunImageAsync("--entrypoint=grep", image, "Apache License", $"/app/{Notices.FileName}");
        }

        const string Training = "localhost/ecom-test/ecom-training:0.0.0";
        await RunImageAsync("--entrypoint=cat", Training, "/app/torch/LICENSE-LIBTORCH.txt");
        await RunImageAsync(Training, "check-torch");
        await ExternalCommand.RunAsync("docker", ["image", "rm", .. images], default);

        static Task RunImageAsync(params string[] arguments) =>
            ExternalCommand.RunAsync("docker", ["run", "--rm", "--network=none", .. arguments], default);
    }

    [Fact]
    public async Task The_volumes_of_earlier_releases_open_with_their_data()
    {
        const string Earlier = "postgres: { image: 'postgres:15-trixie', entrypoint: docker-entrypoint.sh }, "
            + "rabbitmq: { image: 'rabbitmq:3.13-management', entrypoint: docker-entrypoint.sh }";
        string[] project = [$"--project-name={stack.Project}-earlier", "--env-file=/dev/null"];
        string[] up = [.. project, "up", "--wait", "--no-deps", "--no-build", "postgres", "rabbitmq"];
        string[] sql = [.. project, "exec", "postgres", "psql", "-U", "postgres", "-Atc"];
        string[] broker = [.. project, "exec", "rabbitmq", "rabbitmqctl", "--silent"];
        try
        {
            await stack.ComposeWithAsync(Earlier, up);
            await stack.ComposeAsync([.. sql, "create table kept as select version()"]);
            await stack.ComposeAsync([.. broker, "add_vhost", "kept"]);

            await stack.ComposeAsync(up);
            Assert.Equal("t", await stack.ComposeAsync([.. sql, "select version = version() from kept"]));

            await stack.ComposeAsync([.. broker, "enable_feature_flag", "all"]);
            await stack.ComposeAsync([.. up, "--force-recreate"]);
            Assert.Contains("kept", (await stack.ComposeAsync([.. broker, "list_vhosts"])).Split());
            Assert.DoesNotContain(
                "needs RabbitMQ 4.2", await stack.ComposeAsync([.. project, "logs"]), StringComparison.Ordinal);
        }
        finally
        {
            await stack.ComposeAsync([.. project, "down", "--volumes"]);
        }
    }

    [Fact]
    public async Task The_servers_read_the_shared_settings()
    {
        Assert.Equal("off", await stack.ComposeAsync("exec", "postgres", "psql", "-U", "postgres", "-Atc", "show jit"));
        Assert.Equal(
            "t", await stack.ComposeAsync("exec", "postgres", "psql", "-U", "postgres", "-Atc", "select 'B' < 'a'"));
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

    private static bool IsPersonal(JsonNode item) => (string?)item["source"] == "personal";

    private async Task<(string? Status, string? Description)> ReadCheckAsync(string service, string name)
    {
        using var client = stack.Connect();
        var health = await Eventually.ReadAsync(() => client.TryReadHealthAsync(service, default), one => one != null);
        var check = health.Rows().Single(one => (string?)one["name"] == name);
        return ((string?)check["status"], (string?)check["description"]);
    }

    /// <returns>A customer with personal recommendations.</returns>
    private async Task<string> AssertDemoWorksAsync(SystemClient client)
    {
        var runs = (await client.GetAsync("training", "/v1/runs", default)).Rows()
            .Select(run => $"{run["trainer"]} {run["state"]}{run["error"]}").ToArray();
        Assert.All(DemoRun.Models, model => Assert.True(
            runs.Contains($"{model.Trainer} succeeded"), string.Join('\n', runs)));
        var results = JsonNode.Parse(await File.ReadAllTextAsync(stack.GetPath("demo.json")))!;
        Assert.Contains(results["recommendations"]!["items"].Rows(), IsPersonal);
        Assert.Equal(3, results["forecasts"]!.AsArray().Count);
        Assert.NotEmpty(results["fraudAlerts"]!.AsArray());

        var links = stack.DemoOutput.Split()
            .Where(word => word.StartsWith(ConsoleUrl, StringComparison.Ordinal))
            .Where(word => !word.EndsWith("/shop", StringComparison.Ordinal))
            .ToArray();
        Assert.Equal(2, links.Length);
        using var http = await ConnectToProxyAsync();
        using var page = await http.GetAsync(new Uri(links[^1]));
        Assert.Equal(HttpStatusCode.OK, page.StatusCode);
        await InstalledConsole.AssertWorksAsync(client, stack.HttpsPort);

        // A container that exceeds its memory limit is restarted.
        Assert.All(await stack.InspectAsync(), container => Assert.Equal(0, (int)container!["RestartCount"]!));
        return (string)results["customer"]!;
    }
}
