using System.CommandLine;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom up</c></summary>
internal static class UpCommand
{
    public static Command Create()
    {
        var sampleRatio = new Option<double?>("--sample-ratio")
        {
            Description = "Share of new traces to sample, 0 to 1. Default: orders, payments and a few others.",
        };
        var docker = new Option<bool>("--docker")
        {
            Description = "Runs PostgreSQL, Redis and RabbitMQ as containers of a Docker engine.",
        };
        var changeServers = new Option<bool>("--change-servers")
        {
            Description = "Switches to other servers than before; the data stays where it is.",
        };
        var command = new Command("up", "Starts the servers and all services, and waits until they are ready.")
        {
            docker, changeServers, sampleRatio,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            new UpOptions
            {
                Docker = parsed.GetValue(docker),
                ChangeServers = parsed.GetValue(changeServers),
                SampleRatio = parsed.GetValue(sampleRatio),
            },
            cancellation));
        return command;
    }

    private static async Task RunAsync(UpOptions options, CancellationToken cancellation)
    {
        Installation.RequireLocal("up", "docker compose up or helm upgrade");
        var system = EcomSystem.FromCheckout();
        var isFirst = !File.Exists(ApiKeyFile.HashedPath(new InstanceDirectory(Repository.MainInstance)));
        await Terminal.RunAsync("starting", report => system.UpAsync(options, report, cancellation));
        if (isFirst)
        {
            Terminal.Write(
                "A new shop has the currency GBP and the time zone UTC by default. Set yours before you send anything: "
                + "./ecom shop --currency EUR --time-zone Europe/Berlin");
        }

        foreach (var warning in (await system.StatusAsync(cancellation)).Select(one => one.Warning).OfType<string>())
        {
            AnsiConsole.MarkupLineInterpolated($"[yellow]{warning}[/]");
        }

        AnsiConsole.MarkupLine("Everything is ready. [grey]./ecom status · ./ecom logs · ./ecom down[/]");
    }
}
