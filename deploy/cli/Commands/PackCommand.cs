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
        var images = new Option<string>("--images")
        {
            Description = "Builds the container images instead, for a registry such as registry.example/shop.",
        };
        var platform = new Option<string>("--platform")
        {
            Description = "The platform of the images, such as linux/arm64; default this machine's.",
        };
        var notices = new Option<bool>("--notices")
        {
            Description = "Only adds the bundled packages' licence texts to a folder of published programs.",
        };
        var command = new Command(
            "pack", "Packs this command with all services, and the clients, to be installed without the sources.")
        {
            folder, deep, images, platform, notices,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            InstalledPackage.RequireSources("pack");
            var (registry, given) = (parsed.GetValue(images), parsed.GetValue(folder));
            if (registry is null ? parsed.GetValue(platform) is not null : given is not null)
            {
                throw new SetupException("--platform needs --images, and --images takes no folder.");
            }

            var target = Path.GetFullPath(given ?? Path.Combine(Repository.MainInstance, "packages"));
            if (parsed.GetValue(notices))
            {
                Notices.Write(Repository.Root, target, target);
                return;
            }

            var release = await Release.ReadAsync(Repository.Root, TimeProvider.System, cancellation);
            await (registry is null
                ? PackAsync(target, release, parsed.GetValue(deep), cancellation)
                : BuildImagesAsync(
                    new(registry, release) { Deep = parsed.GetValue(deep), Platform = parsed.GetValue(platform) },
                    cancellation));
        });
        return command;
    }

    private static async Task BuildImagesAsync(ImageBuild build, CancellationToken cancellation)
    {
        var images = await Terminal.RunAsync(
            "building", report => build.RunAsync(Repository.Root, report, cancellation));
        Terminal.Write("The images are built. To publish them:");
        foreach (var image in images)
        {
            Terminal.Write($"  docker push {image}");
        }
    }

    private static async Task PackAsync(string target, Release release, bool deep, CancellationToken cancellation)
    {
        var started = Stopwatch.GetTimestamp();
        var packages = await Terminal.RunAsync("packing", report => new Packager(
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
    }
}
