using System.Diagnostics;
using System.Xml.Linq;
using Ecom.Cli.Infrastructure;
using Ecom.Testing;

namespace Ecom.UnitTests.Cli;

/// <summary>Runs <c>./ecom</c> in a tree whose build only records what it was asked to build.</summary>
[Trait("Category", "Slow")]
public sealed class EntryScriptTests : IDisposable
{
    private readonly PlantedTree _tree = new PlantedTree()
        .With("ecom", Repository.Read("ecom"))
        .With("deploy/build.sh", """echo "${1#"$PWD"/}" $2 >> built""")
        .With("deploy/cli/install-packages.sh", "")
        .With("artifacts/bin/Ecom.Cli/release/ecom-cli.dll", "");

    public void Dispose() => _tree.Dispose();

    [Theory]
    [InlineData("demo", "deploy/product.slnf")]
    [InlineData("up --docker", "deploy/product.slnf")]
    [InlineData("up --help", "deploy/cli")]
    [InlineData("status", "deploy/cli")]
    [InlineData("test", "deploy/cli")]
    [InlineData("test --all", "deploy/cli --analyze")]
    public async Task A_command_builds_what_it_needs_once(string arguments, string built)
    {
        Assert.Equal(built, await RunAsync(arguments));
        Assert.Equal("", await RunAsync(arguments));
    }

    [Fact]
    public async Task The_command_is_rebuilt_when_anything_that_its_project_includes_changes()
    {
        var included = XDocument.Parse(Repository.Read("deploy/cli/Ecom.Cli.csproj")).Descendants()
            .Where(item => item.Name.LocalName is "EmbeddedResource" or "Compile" or "ProjectReference")
            .SelectMany(item => item.Attribute("Include")!.Value.Replace('*', 'x').Split(';'))
            .ToArray();
        Assert.Contains("../../services/x/Migrations/x.sql", included);
        await RunAsync("status");

        foreach (var path in included)
        {
            // File times are coarse, so the change must not fall into the same instant as the build.
            await Eventually.BeTrueAsync(() =>
                File.GetLastWriteTimeUtc(Path.Combine(_tree.With($"deploy/cli/{path}", "#").Root, "deploy/cli", path))
                > File.GetLastWriteTimeUtc(Path.Combine(_tree.Root, ".local/cli/built-from")));
            Assert.Equal((path, "deploy/cli"), (path, await RunAsync("status")));
        }
    }

    // The script ends with an error, because the program that it starts is empty.
    private async Task<string> RunAsync(string arguments)
    {
        _tree.With("built", "");
        var start = new ProcessStartInfo("bash", $"ecom {arguments}") { WorkingDirectory = _tree.Root };
        await ExternalCommand.TryRunAsync(start, _ => { }, default);
        return (await File.ReadAllTextAsync(Path.Combine(_tree.Root, "built"))).Trim();
    }
}
