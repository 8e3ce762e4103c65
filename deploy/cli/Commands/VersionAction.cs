using System.CommandLine;
using System.CommandLine.Invocation;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Pack;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom --version</c>: prints the package version, or the commit in a checkout.</summary>
internal sealed class VersionAction : AsynchronousCommandLineAction
{
    public override async Task<int> InvokeAsync(ParseResult parseResult, CancellationToken cancellationToken = default)
    {
        if (InstalledPackage.Programs is not null)
        {
            Terminal.Write(InstalledPackage.ReadVersion());
            return 0;
        }

        var commit = Repository.Exists
            ? await ExternalCommand.TryRunAsync("git", ["-C", Repository.Root, "rev-parse", "HEAD"], cancellationToken)
            : null;
        Terminal.Write($"{Release.Line}.0{(commit?.ExitCode == 0 ? $"+{commit.Output.Trim()}" : "")}");
        return 0;
    }
}
