using System.CommandLine;
using System.Diagnostics;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Pack;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom pack</c></summary>
internal static class PackCommand
{
    private const double BytesPerMegabyte = 1024 * 1024;

    public static Command Create()
    {
        var folder = new Argument<string?>("folder")
        {
            Description = "Where the packages go; default .local/packages.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var deep = new Option<bool>("--deep")
        {
            Description = "Also packs the library of the deep models (Linux x64, 450 MB unpacked).",
        };
        var command = new Command(
            "pack", "Packs this command with all services, and the clients, to be installed without the sources.")
        {
            folder, deep,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            parsed.GetValue(folder), parsed.GetValue(deep), cancellation));
        return command;
    }

    private static async Task<int> RunAsync(string? folder, bool deep, CancellationToken cancellation)
    {
        InstalledPackage.RequireSources("pack");
        var started = Stopwatch.GetTimestamp();
        var target = Path.GetFullPath(folder ?? Path.Combine(Repository.MainInstance, "packages"));
        var release = await Release.ReadAsync(Repository.Root, TimeProvider.System, cancellation);
        IReadOnlyList<string> packages = [];
        await Terminal.RunAsync("packing", async report => packages = await new Packager(
            new PackOptions { Folder = target, Deep = deep }, release, report).RunAsync(cancellation));
        foreach (var package in packages)
        {
            AnsiConsole.MarkupLineInterpolated(
                $"{Path.GetFileName(package)} [grey]{new FileInfo(package).Length / BytesPerMegabyte:0.0} MB[/]");
        }

        foreach (var warning in new Dependencies(Repository.Root).AuditWarnings)
        {
            AnsiConsole.MarkupLineInterpolated($"[yellow]{warning}[/]");
        }

        if (Licence.Read(packages[0]) is null)
        {
            AnsiConsole.MarkupLine(
                "[yellow]They grant no licence: add a file LICENSE at the root, or set PackageLicenseExpression in "
                + "Directory.Build.props.[/]");
        }

        var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
        var option = release.IsEdited ? " --prerelease" : "";
        AnsiConsole.MarkupLineInterpolated($"Packed in {seconds:0} s. To use it:");
        Terminal.Write($"  dotnet tool install --global ecom --source {target}{option}");
        Terminal.Write("  mkdir shop && cd shop && ecom demo");
        return 0;
    }
}
