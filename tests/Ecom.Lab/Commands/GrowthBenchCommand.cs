using System.CommandLine;
using Ecom.Lab.Bench;
using static Ecom.Lab.Commands.BenchOptions;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom bench growth</c></summary>
internal static class GrowthBenchCommand
{
    public static Command Create()
    {
        var events = Integer("--events", "Events of the short history.", 100_000, min: 1_000, max: 10_000_000);
        var times = Integer("--times", "How many times as long the long history is.", 100, min: 2, max: 1_000);
        var keep = new Option<bool>("--keep") { Description = "Leaves both systems running, to look into them." };
        var resume = new Option<bool>("--resume")
        {
            Description = "Adds to the long history that an earlier run with --keep left, instead of starting empty.",
        };
        var json = Json();
        var command = new Command(
            "growth",
            "What events, reads, decisions and jobs cost with a short history and with a long one, in two systems "
                + "made for it and deleted afterwards. Ten million events take one to two hours and 30 GB of disk.")
        {
            events, times, keep, resume, json,
        };
        command.SetAction((parsed, cancellation) => BenchCommand.ShowAsync(
            report => GrowthBench.RunAsync(
                new GrowthOptions(
                    parsed.GetValue(events), parsed.GetValue(times), parsed.GetValue(keep), parsed.GetValue(resume)),
                report,
                cancellation),
            parsed.GetValue(json),
            cancellation));
        return command;
    }
}
