using System.CommandLine;
using Ecom.Cli.Demo;
using Ecom.Lab.Bench;
using static Ecom.Lab.Commands.BenchOptions;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom bench webhooks</c></summary>
internal static class WebhookBenchCommand
{
    public static Command Create()
    {
        var seconds = Integer("--seconds", "How long webhooks are sent.", 30, min: 1, max: 3_600);
        var rate = Integer("--rate", "Webhooks a second.", 100, min: 1, max: 10_000);
        var json = Json();
        var command = new Command("webhooks", "How fast a connector acknowledges webhooks. Its orders stay.")
        {
            seconds, rate, json,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = new SystemClient(RunningSystem.Require());
            var (bench, duration) = (new WebhookBench(client), TimeSpan.FromSeconds(parsed.GetValue(seconds)));
            return await BenchCommand.ShowAsync(
                async report => [await bench.RunAsync(parsed.GetValue(rate), duration, report, cancellation)],
                parsed.GetValue(json),
                cancellation);
        });
        return command;
    }
}
