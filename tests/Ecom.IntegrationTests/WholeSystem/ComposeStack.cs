using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Setup;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>Runs the demo with Compose from a copy of the checkout, with its own secrets, ports and images.</summary>
public sealed class ComposeStack : IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-compose-").FullName;
    private readonly InstanceDirectory _instance;

    public ComposeStack() => _instance = new InstanceDirectory(GetPath(".local"));

    public string DemoOutput { get; private set; } = "";

    internal SecretsFolder Secrets => new(GetPath(".local/compose"));

    public async Task InitializeAsync()
    {
        Assert.True(await DockerInfrastructure.IsAvailableAsync(default), "This test needs a running Docker engine.");
        await CopyCheckoutAsync();
        string[] commands = ["secrets", "setup", "ecom", "demo"];
        List<string> images = ["services:", .. commands.Select(name => $"  {name}: {{ image: ecom-test-cli }}")];
        foreach (var service in ServiceDefinition.All)
        {
            var port = await _instance.Ports.AssignAsync(service.Name, default);
            await File.AppendAllLinesAsync(
                Path.Combine(_folder, ".env"), [$"{service.Schema.ToUpperInvariant()}_PORT={port}"]);
            images.Add($"  {service.Name}: {{ image: ecom-test-{service.Name} }}");
        }

        await File.WriteAllLinesAsync(Path.Combine(_folder, "docker-compose.override.yml"), images);
        DemoOutput = await ComposeAsync("run", "--rm", "--build", "demo", "--json", "demo.json");
    }

    public async Task DisposeAsync()
    {
        if (File.Exists(Path.Combine(_folder, ".env")))
        {
            var results = Directory.CreateDirectory(Path.Combine(Repository.MainInstance, "test-results"));
            await File.WriteAllTextAsync(Path.Combine(results.FullName, "compose.log"), await ComposeAsync("logs"));
            await ComposeAsync("down", "--volumes");
        }

        Directory.Delete(_folder, recursive: true);
    }

    public Task<string> ComposeAsync(params string[] arguments) => ExternalCommand.RunAsync(
        "docker",
        ["compose", "--project-directory", _folder, "--project-name", $"ecom-test-{_instance.Hash}", .. arguments],
        default);

    /// <summary>Runs the command in its container, and throws if it fails.</summary>
    public Task<string> RunAsync(params string[] arguments) => ComposeAsync(["run", "--rm", "ecom", .. arguments]);

    public async Task<JsonArray> InspectAsync()
    {
        var ids = (await ComposeAsync("ps", "--all", "--quiet")).Split();
        return JsonNode.Parse(await ExternalCommand.RunAsync("docker", ["inspect", .. ids], default))!.AsArray();
    }

    public string GetPath(string relative) => Path.Combine(_folder, relative);

    /// <summary>Connects to the published ports with the current admin key.</summary>
    internal SystemClient Connect()
    {
        var variables = ServiceDefinition.All.ToDictionary(
            service => $"ECOM_{service.Schema.ToUpperInvariant()}_URL",
            service => $"{ServiceEnvironment.GetAddress(_instance, service)}");
        variables["ECOM_KEY"] = Secrets.ReadClearKeys()["admin"];
        return new SystemClient(Installation.FindRemote(variables.GetValueOrDefault)!);
    }

    private async Task CopyCheckoutAsync()
    {
        var files = await ExternalCommand.RunAsync(
            "git", ["-C", Repository.Root, "ls-files", "--cached", "--others", "--exclude-standard"], default);
        foreach (var file in files.Split('\n').Where(file => File.Exists(Path.Combine(Repository.Root, file))))
        {
            var copy = Path.Combine(_folder, file);
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(Path.Combine(Repository.Root, file), copy);
        }
    }
}
