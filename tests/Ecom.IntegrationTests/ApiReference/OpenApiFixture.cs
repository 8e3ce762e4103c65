using System.Diagnostics;
using System.Text.Json.Nodes;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.IntegrationTests.Hosting;
using Xunit;

namespace Ecom.IntegrationTests.ApiReference;

/// <summary>Fetches the OpenAPI document of every service once, and runs Node.js tools on them.</summary>
public sealed class OpenApiFixture : IAsyncLifetime
{
    public static string Libraries { get; } = Path.Combine(Repository.Root, "tests", "libraries");

    /// <summary>A temporary folder with the documents as <c>fraud.json</c> and so on.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("ecom-openapi-").FullName;

    public Dictionary<string, JsonNode> Documents { get; } = [];

    public async Task InitializeAsync()
    {
        Directory.CreateSymbolicLink(Path.Combine(Folder, "node_modules"), Path.Combine(Libraries, "node_modules"));
        foreach (var service in ServiceDefinition.All)
        {
            await using var host = await QueryParameterTests.StartAsync(service.Name);
            using var client = host.CreateClient();
            var json = await client.GetStringAsync("/openapi/v1.json");
            Documents[service.Name] = JsonNode.Parse(json)!;
            await File.WriteAllTextAsync(Path.Combine(Folder, $"{service.Name}.json"), json);
        }
    }

    public Task DisposeAsync()
    {
        Directory.Delete(Folder, recursive: true);
        return Task.CompletedTask;
    }

    /// <summary>Runs Node.js in <see cref="Folder"/>, asserts that it succeeds, and returns its output.</summary>
    public async Task<string> RunNodeAsync(params string[] arguments)
    {
        var start = new ProcessStartInfo("node", arguments)
        {
            WorkingDirectory = Folder,
            Environment = { ["REDOCLY_TELEMETRY"] = "off", ["REDOCLY_SUPPRESS_UPDATE_NOTICE"] = "true" },
        };
        var result = await ExternalCommand.TryRunAsync(start, _ => { }, default);
        Assert.True(result.ExitCode == 0, result.Output);
        return result.Output;
    }
}
