using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>Runs docker-compose.yml from a copy of the checkout, with its own secrets, ports and images.</summary>
public sealed class ComposeStack : IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-compose-").FullName;

    public ComposeStack() => Instance = new InstanceDirectory(Path.Combine(_folder, ".local"));

    /// <summary>Holds the ports and keys in the form that the command's clients read.</summary>
    internal InstanceDirectory Instance { get; }

    public async Task InitializeAsync()
    {
        Assert.True(await DockerInfrastructure.IsAvailableAsync(default), "This test needs a running Docker engine.");
        await CopyCheckoutAsync();
        await ExternalCommand.RunAsync(Path.Combine(_folder, "deploy/compose/secrets.sh"), [], default);
        File.Copy(Path.Combine(Instance.Root, "compose/clear-keys.json"), ApiKeyFile.ClearPath(Instance));
        List<string> images = ["services:"];
        foreach (var service in ServiceDefinition.All)
        {
            var port = await Instance.Ports.AssignAsync(service.Name, default);
            await File.AppendAllLinesAsync(
                Path.Combine(_folder, ".env"), [$"{service.Schema.ToUpperInvariant()}_PORT={port}"]);
            images.Add($"  {service.Name}: {{ image: ecom-test-{service.Name} }}");
        }

        await File.WriteAllLinesAsync(Path.Combine(_folder, "docker-compose.override.yml"), images);
        await ComposeAsync("up", "--build", "--wait");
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
        ["compose", "--project-directory", _folder, "--project-name", $"ecom-test-{Instance.Hash}", .. arguments],
        default);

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
