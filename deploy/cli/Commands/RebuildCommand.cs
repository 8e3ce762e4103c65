using System.CommandLine;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom rebuild</c></summary>
internal static class RebuildCommand
{
    private static readonly Argument<string> _service = new("service")
    {
        Description = $"One of: {string.Join(", ", Rebuild.Services)}.",
    };

    private static readonly Option<int?> _verify = new("--verify")
    {
        Description = $"Number of entities to compare with the previous generation; default {Rebuild.DefaultVerified}.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<bool> _fromLog = new("--from-log")
    {
        Description = "Fills feature-store's history from ingestion's log first.",
    };

    private static readonly Option<bool> _asJson = new("--json") { Description = "Prints JSON instead of text." };

    public static Command Create()
    {
        _service.AcceptOnlyFromAmong(Rebuild.Services);
        var command = new Command(
            "rebuild",
            "Rebuilds a service's Redis state while it is running. For feature-store and fraud, --verify returns 1 "
            + "if an entity differs.")
        {
            _service, _verify, _fromLog, _asJson,
        };
        command.Validators.Refuse(
            result => result.GetResult(_verify) is not null && !Rebuild.Comparable.Contains(result.GetValue(_service)),
            $"--verify compares {string.Join(" and ", Rebuild.Comparable)} only.");
        command.Validators.Refuse(
            result => result.GetValue(_verify) is < 1 or > 100_000, "--verify must be 1 to 100000.");
        command.Validators.Refuse(
            result => result.GetValue(_fromLog) && result.GetValue(_service) != "feature-store",
            "--from-log is for feature-store; fraud always reads the log.");
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        using var client = new SystemClient(Installation.Resolve());
        var service = parsed.GetValue(_service)!;
        var verify = parsed.GetResult(_verify) is null ? 0 : parsed.GetValue(_verify) ?? Rebuild.DefaultVerified;
        var isJson = parsed.GetValue(_asJson);
        var result = await Terminal.RunAsync(
            $"rebuilding {service}",
            report => new Rebuild(client, report).RunAsync(service, verify, parsed.GetValue(_fromLog), cancellation),
            silent: isJson);
        Terminal.Show(result, isJson, () => Show(result, verify > 0));
        return result.Differing is > 0 ? 1 : 0;
    }

    private static void Show(RebuildResult result, bool isVerified)
    {
        AnsiConsole.MarkupLineInterpolated(
            $"{result.Service}: rebuilt from {result.Records:N0} records in {result.Seconds:0.0} s");
        if (!isVerified)
        {
            return;
        }

        if (result.Compared is not { } compared)
        {
            AnsiConsole.MarkupLine("[yellow]not compared: the previous generation was lost[/]");
        }
        else if (result.Differing is > 0 and var differing)
        {
            AnsiConsole.MarkupLineInterpolated($"[red]{differing:N0} of {compared:N0} entities differ[/]");
        }
        else
        {
            AnsiConsole.MarkupLineInterpolated($"[green]{compared:N0} entities are equal, bit for bit[/]");
        }
    }
}
