using System.Diagnostics;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Services;

/// <summary>Builds in the Release configuration.</summary>
internal static class ReleaseBuild
{
    private const int LinesShownOnFailure = 30;

    /// <param name="solution">Path of a solution, solution filter or project.</param>
    /// <param name="cancellation">Ends the build.</param>
    /// <exception cref="SetupException">The build failed. The message has its errors.</exception>
    public static async Task RunAsync(string solution, CancellationToken cancellation)
    {
        var start = new ProcessStartInfo(
            "dotnet", ["build", solution, "-c", "Release", "-v", "q", "--nologo", "-nodeReuse:false"]);

        // Profile-guided optimisation of the compiler makes a build a third slower.
        start.Environment["DOTNET_TieredPGO"] = "0";
        var result = await ExternalCommand.TryRunAsync(start, _ => { }, cancellation);
        if (result.ExitCode != 0)
        {
            throw new SetupException(
                $"The build failed:\n{ExternalCommand.Tail(result.Output, LinesShownOnFailure)}");
        }
    }
}
