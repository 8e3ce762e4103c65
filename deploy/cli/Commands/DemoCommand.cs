using System.CommandLine;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Simulator.Fashion;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom demo</c></summary>
internal static class DemoCommand
{
    public static Command Create()
    {
        var shop = ShopOption.Create();
        var data = new Option<string?>("--data")
        {
            Description =
                "A shop export to move to the present and add invented data to. Default: a simulated shop.",
        };
        var keepDates = new Option<bool>("--keep-dates") { Description = "Leaves the dates of the file as they are." };
        var json = new Option<string?>("--json") { Description = "File for the results as JSON." };
        var seed = new Option<int>("--seed")
        {
            Description = "Random seed of the simulated shop.",
            DefaultValueFactory = _ => 1,
        };
        var docker = new Option<bool>("--docker") { Description = "Runs the servers as Docker containers." };
        var command = new Command(
            "demo",
            "Starts everything, loads a shop, trains, and prints a link. Run it again to resume. It refuses a shop "
            + "with data of its own.")
        {
            shop, data, keepDates, json, seed, docker,
        };
        command.Validators.Refuse(
            result => result.GetResult(shop) is not null && result.GetResult(data) is not null,
            "--shop cannot be combined with --data.");
        command.SetAction((parsed, cancellation) => RunAsync(
            new DemoOptions
            {
                Instance = Installation.Resolve(),
                Data = parsed.GetValue(data),
                KeepDates = parsed.GetValue(keepDates),
                Json = parsed.GetValue(json),
                Seed = parsed.GetValue(seed),
                Fashion = parsed.GetValue(shop) == ShopOption.Fashion
                    ? new FashionOptions { Seed = parsed.GetValue(seed) }
                    : null,
                Up = new UpOptions { Docker = parsed.GetValue(docker) },
            },
            cancellation));
        return command;
    }

    private static async Task<int> RunAsync(DemoOptions options, CancellationToken cancellation)
    {
        if (options.Data is { } file && !File.Exists(file))
        {
            throw new SetupException($"There is no file {file}.");
        }

        if (options.Up.Docker || options.Instance.Local is not null)
        {
            Installation.RequireLocal(options.Up.Docker ? "demo --docker" : "demo", "docker compose run ecom demo");
        }

        var summary = await new DemoRun(options, TimeProvider.System).RunAsync(cancellation);
        if (options.Data is not null || !summary.History.AddsUp)
        {
            TransferDisplay.Show(summary.History, json: false);
        }

        // The lines bypass the terminal's wrapping, which would break the link.
        using var client = new SystemClient(options.Instance);
        var link = await SignInLink.CreateAsync(client, cancellation);
        summary = summary with
        {
            Console = new Uri(link, ".."),
            SampleShop = options.Data is null ? new Uri(link, "/shop") : null,
        };
        foreach (var line in DemoDisplay.GetLines(summary, $"{link}"))
        {
            await AnsiConsole.Profile.Out.Writer.WriteLineAsync(line, cancellation);
        }

        if (options.Json is { } path)
        {
            await File.WriteAllTextAsync(path, IndentedJson.Write(summary), cancellation);
        }

        return summary.History.AddsUp ? 0 : 1;
    }
}
