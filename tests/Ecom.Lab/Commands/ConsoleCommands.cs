using System.CommandLine;
using Ecom.Cli.Commands;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Lab.Bench;
using Ecom.Lab.Browser;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom bench console</c> and <c>./ecom screenshots</c></summary>
internal static class ConsoleCommands
{
    // A picture shows a page, or the page behind its first link that starts in a certain way.
    private static readonly (string Name, string Path, string? Link)[] _pictures =
    [
        ("today", "/today?period=7d", null),
        ("sales", "/sales", null),
        ("ledger", "/customers/orders/demo-1010", null),
        ("fraud-case", "/fraud?sort=-amount", "/fraud/cases/"),
        ("product", "/products?show=stock&state=healthy&sort=-expectedPerDay", "/products/"),
        ("recommendations", "/recommendations", null),
        ("sample-shop", "/shop", null),
        ("fraud-results", "/fraud/results", null),
        ("fraud-rules", "/fraud/rules", null),
        ("customers", "/customer-reports", null),
        ("audience", "/audiences/new", null),
        ("campaign", "/campaigns", "/campaigns/0"),
        ("models", "/models", null),
        ("model", "/models/recommendation", null),
        ("experiment", "/recommendations/experiments", "/recommendations/experiments/"),
        ("reorder", "/stock", null),
        ("buying-plan", "/stock/buying-plan", null),
        ("demand", "/stock/forecast", null),
        ("price-advice", "/prices", null),
    ];

    public static Command Bench()
    {
        var json = BenchOptions.Json();
        var command = new Command("console", "The load time of every page, and memory with 20 open tabs.") { json };
        command.SetAction(async (parsed, cancellation) =>
        {
            var instance = RunningSystem.Require();
            using var client = new SystemClient(instance);
            return await BenchCommand.ShowAsync(
                async report => [await new ConsoleBench(client, instance).RunAsync(report, cancellation)],
                parsed.GetValue(json),
                cancellation);
        });
        return command;
    }

    public static Command Screenshots()
    {
        var command = new Command("screenshots", "Takes the manual's screenshots from the running demo.");
        command.SetAction((_, cancellation) =>
            Terminal.RunAsync("taking screenshots", report => TakeScreenshotsAsync(report, cancellation)));
        return command;
    }

    private static async Task TakeScreenshotsAsync(Action<string> report, CancellationToken cancellation)
    {
        using var client = new SystemClient(RunningSystem.Require());
        await using var browser = await ConsoleBrowser.StartAsync(client, report, cancellation);
        var tab = await browser.OpenTabAsync();
        foreach (var (name, path, link) in _pictures)
        {
            await ConsoleBrowser.LoadAsync(tab, path);
            if (link is not null)
            {
                var found = await ConsoleBrowser.GetLinksAsync(tab, $"main a[href^='{link}']");
                await ConsoleBrowser.LoadAsync(
                    tab, found.FirstOrDefault() ?? throw new SetupException($"{path} is empty. Run ./ecom demo."));
            }

            var file = Path.Combine("docs", "images", $"{name}.png");
            await tab.ScreenshotAsync(new() { Path = Path.Combine(Repository.Root, file) });
            report(file);
        }
    }
}
