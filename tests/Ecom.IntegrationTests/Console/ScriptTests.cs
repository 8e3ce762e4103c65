using Ecom.Cli.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Console;

/// <summary>The console's script is committed in compiled form, so that building Ecom needs no Node.js.</summary>
public sealed class ScriptTests
{
    private static readonly string _console = Path.Combine(Repository.Root, "services", "console");

    [Fact]
    public async Task The_script_passes_the_linter_and_the_type_checker_and_its_compiled_form_is_current()
    {
        var output = Directory.CreateTempSubdirectory("ecom-scripts-");
        var tools = Path.Combine(Repository.Root, "shared", "ecom-browser");

        await ExternalCommand.RunAsync("npm", ["run", "--prefix", tools, "lint:console"], default);
        await ExternalCommand.RunAsync(
            "npm", ["run", "--prefix", tools, "build:console", "--", "--outDir", output.FullName], default);

        var compiled = await File.ReadAllTextAsync(Path.Combine(output.FullName, "shell.js"));
        output.Delete(recursive: true);
        Assert.Equal(compiled, await File.ReadAllTextAsync(Path.Combine(_console, "wwwroot", "scripts", "shell.js")));
    }
}
