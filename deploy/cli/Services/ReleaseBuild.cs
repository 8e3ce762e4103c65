using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Services;

/// <summary>Builds in the Release configuration.</summary>
internal static class ReleaseBuild
{
    private const int LinesShownOnFailure = 30;

    /// <summary>The solution filter with the command and the services.</summary>
    public static string Product => Path.Combine(Repository.Root, "deploy", "product.slnf");

    /// <param name="solution">Path of a solution, solution filter or project.</param>
    /// <param name="cancellation">Ends the build.</param>
    /// <param name="analyze">Whether the analyzers run.</param>
    /// <exception cref="SetupException">The build failed. The message has its errors.</exception>
    public static async Task RunAsync(string solution, CancellationToken cancellation, bool analyze = false)
    {
        var script = Path.Combine(Repository.Root, "deploy", "build.sh");
        var result = await ExternalCommand.TryRunAsync(
            "bash", analyze ? [script, solution, "--analyze"] : [script, solution], cancellation);
        if (result.ExitCode != 0)
        {
            throw new SetupException(
                $"The build failed:\n{ExternalCommand.Tail(result.Output, LinesShownOnFailure)}");
        }
    }
}
