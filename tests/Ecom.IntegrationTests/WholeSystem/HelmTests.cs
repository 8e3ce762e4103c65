using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>Checks the chart against an API server alone. ChartTests runs the services.</summary>
[Collection("System")]
[Trait("Category", "System")]
public sealed class HelmTests(KubernetesApi api) : IClassFixture<KubernetesApi>
{
    [Fact]
    public async Task The_chart_installs_and_upgrades_without_a_warning_and_only_after_its_migrations()
    {
        var notes = await DeployAsync("image.tag=old,ingress.api.host=,ingress.console.host=,backup.schedule=");
        Assert.Contains("port-forward service/ecom-console", notes, StringComparison.Ordinal);
        Assert.Empty(await api.ListAsync("ingresses"));

        var failed = await api.DeployAsync(_ => Task.FromResult(false), "--set=image.tag=new");
        Assert.Contains("pre-upgrade hooks failed", failed.Output, StringComparison.Ordinal);
        Assert.Equal("registry.example/shop/ecom-fraud:old", $"{(await GetContainerAsync("fraud"))["image"]}");

        await DeployAsync("image.tag=new");
        Assert.Equal("registry.example/shop/ecom-fraud:new", $"{(await GetContainerAsync("fraud"))["image"]}");
        Assert.Equal(ServiceDefinition.All.Count, (await api.ListAsync("poddisruptionbudgets")).Count);
        Assert.Equal(
            ["ecom-console", "ecom-fraud", "ecom-ingestion", "ecom-internal", "ecom-recommendation"],
            (await api.ListAsync("networkpolicies")).Keys);
    }

    [Fact]
    public async Task Each_service_gets_the_shared_settings_its_own_overrides_and_only_its_own_secret()
    {
        KubernetesApi.AssertClean(await api.DeployAsync(
            _ => Task.FromResult(true),
            """--set-json=defaults.settings={"A__Size":10000000000,"A__On":true}""",
            "--set=services.fraud.settings.A__On=false"));

        var deployments = await api.ListAsync("deployments");
        Assert.All(ServiceDefinition.All, service =>
        {
            var pod = deployments[$"ecom-{service.Name}"]["spec"]!["template"]!["spec"]!;
            var container = pod["containers"]![0]!;
            var settings = container["env"].Rows().ToDictionary(one => $"{one["name"]}", one => $"{one["value"]}");
            var trains = service.Name is "training" or "forecasting";
            Assert.All(
                service.ReadSettings().GroupBy(setting => setting.Key),
                same => Assert.Equal(same.Last().Value, settings[same.Key]));
            Assert.Equal($"http://ecom-{service.Name}:8080", settings[$"Services__{service.Key}"]);
            Assert.Equal("10000000000", settings["A__Size"]);
            Assert.Equal(service.Name == "fraud" ? "false" : "true", settings["A__On"]);
            Assert.Equal(
                [$"ecom-{service.Name}"],
                pod["volumes"].Rows().Select(volume => (string?)volume["secret"]?["secretName"]).OfType<string>());
            Assert.Equal(trains, PodProcesses.GetMemoryLimit(container) != 512 << 20);
            Assert.Null(pod["nodeSelector"]?["kubernetes.io/arch"]);
        });
    }

    [Fact]
    public async Task A_stopped_release_runs_only_the_command()
    {
        KubernetesApi.AssertClean(await api.DeployAsync(_ => Task.FromResult(false), "--set=stopped=true"));

        Assert.All(await api.ListAsync("deployments"), deployment =>
            Assert.Equal(deployment.Key == "ecom-cli" ? 1 : 0, (int)deployment.Value["spec"]!["replicas"]!));
        Assert.Null((await GetContainerAsync("cli"))["args"]);
    }

    [Theory]
    [InlineData("true", "cli")]
    [InlineData("false", "backup")]
    public async Task Every_release_takes_backups_on_a_volume_that_outlives_it(string hasCommand, string pod)
    {
        await DeployAsync($"backup.claimName=,backup.schedule=,cli.enabled={hasCommand}");

        var container = await GetContainerAsync(pod);
        Assert.Equal(["backup", "--scheduled"], container["args"].Rows().Select(word => $"{word}"));
        Assert.Contains(container["env"].Rows(), variable => $"{variable["value"]}" == "0 3 * * *");
        var claim = (await api.ListAsync("persistentvolumeclaims"))["ecom-backups"];
        Assert.Equal("keep", $"{claim["metadata"]!["annotations"]!["helm.sh/resource-policy"]}");
    }

    [Fact]
    public async Task Keda_watches_the_live_queue_of_a_service()
    {
        var rendered = KubernetesApi.AssertClean(
            await api.RenderAsync("--set=keda.enabled=true,keda.services={fraud},podMonitor.enabled=true"));

        // One replica at a time reads the history queue, so its length is no reason to add more.
        Assert.Equal(["fraud-live"], rendered.Split("queueName: ").Skip(1).Select(rest => rest.Split(',')[0]));
    }

    [Theory]
    [InlineData("ingres.className=x", "ingres")]
    [InlineData("services.frauds.replicas=3", "frauds")]
    [InlineData("services.fraud.replica=3", "replica")]
    [InlineData("defaults.resources.limits.memory=512m", "memory")]
    [InlineData("defaults.settings.ConnectionStrings__Redis=x", "ConnectionStrings__Redis")]
    [InlineData("ingress.api.shopServers=null", "shopServers")]
    [InlineData("image.registry=", "Set image.registry")]
    [InlineData("ingress.trustedProxies=null", "Set ingress.trustedProxies")]
    [InlineData("ingress.console.host=api.shop.example", "must differ")]
    [InlineData("backup.size=much", "size")]
    [InlineData("backup.keep=0", "keep")]
    [InlineData("keda.enabled=true,keda.maxReplicas=1", "keda.maxReplicas")]
    [InlineData("podMonitor.enabled=true,networkPolicy.clients=null", "networkPolicy.clients")]
    public async Task A_wrong_value_is_rejected_by_name(string values, string message)
    {
        var result = await api.RenderAsync($"--set={values}");

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains(message, result.Output, StringComparison.Ordinal);
    }

    private async Task<string> DeployAsync(string values) =>
        KubernetesApi.AssertClean(await api.DeployAsync(_ => Task.FromResult(true), $"--set={values}"));

    private async Task<JsonNode> GetContainerAsync(string service) =>
        (await api.ListAsync("deployments"))[$"ecom-{service}"]["spec"]!["template"]!["spec"]!["containers"]![0]!;
}
