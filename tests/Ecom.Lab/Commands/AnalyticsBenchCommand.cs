using System.CommandLine;
using Ecom.Cli.Infrastructure;
using Ecom.Lab.Bench.Analytics;
using Ecom.Lab.Bench.Faults;
using static Ecom.Lab.Commands.BenchOptions;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom bench analytics</c></summary>
internal static class AnalyticsBenchCommand
{
    public static Command Create()
    {
        var orders = Integer("--orders", "Orders in two years.", 1_000_000, min: 1_000, max: 10_000_000);
        var json = Json();
        var command = new Command(
            "analytics", "The latency of reports over a year, and the delay of a new order, in a temporary system.")
        {
            orders, json,
        };
        command.SetAction((parsed, cancellation) =>
        {
            var options = new FaultOptions { Folder = Repository.FaultInstance };
            return BenchCommand.ShowAsync(
                async report => [await AnalyticsBench.RunAsync(options, parsed.GetValue(orders), report, cancellation)],
                parsed.GetValue(json),
                cancellation);
        });
        return command;
    }
}
