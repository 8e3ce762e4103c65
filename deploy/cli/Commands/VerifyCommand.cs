using System.CommandLine;
using System.Globalization;
using Ecom.Cli.Services;
using Ecom.Cli.Verify;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom verify</c></summary>
internal static class VerifyCommand
{
    private const int DefaultSample = 300;
    private const int MaxShown = 50;

    public static Command Create()
    {
        var sample = new Option<int>("--sample")
        {
            Description = "Random sample size for each of customers, products, cards and devices.",
            DefaultValueFactory = _ => DefaultSample,
        };
        var all = new Option<bool>("--all") { Description = "Checks everything instead of a sample." };
        var json = new Option<bool>("--json") { Description = "Prints JSON instead of text." };
        var command = new Command(
            "verify", "Recounts the event log and compares it with every service; returns 1 if anything differs.")
        {
            sample, all, json,
        };
        sample.Validators.Refuse(result => result.GetValueOrDefault<int>() < 1, "--sample must be at least 1.");
        command.Validators.Refuse(
            result => result.GetValue(all) && result.GetResult(sample) is { Implicit: false },
            "--all cannot be combined with --sample.");
        command.SetAction((parsed, cancellation) => RunAsync(
            parsed.GetValue(all) ? null : parsed.GetValue(sample), parsed.GetValue(json), cancellation));
        return command;
    }

    private static async Task<int> RunAsync(int? sample, bool isJson, CancellationToken cancellation)
    {
        var verification = new Verification(Installation.Resolve(), TimeProvider.System);
        var result = await Terminal.RunAsync(
            "verifying", report => verification.RunAsync(sample, report, cancellation), silent: isJson);
        Terminal.Show(result, isJson, () => Show(result));
        return result.Differences.Count == 0 ? 0 : 1;
    }

    private static void Show(VerificationResult result)
    {
        foreach (var difference in result.Differences.Take(MaxShown))
        {
            Terminal.Write(difference.ToString());
        }

        if (result.Differences.Count > MaxShown)
        {
            Terminal.Write($"and {result.Differences.Count - MaxShown:N0} more: --json prints them all");
        }

        Terminal.Write(string.Create(
            CultureInfo.InvariantCulture,
            $"{result.Events:N0} events, {result.Compared:N0} values compared, {result.Differences.Count:N0} differ"));
    }
}
