using System.CommandLine;
using System.Diagnostics;
using System.Xml.Linq;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Pack;
using Ecom.Cli.Services;
using Ecom.Cli.Testing;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom test</c></summary>
internal static class TestCommand
{
    private const int SlowestShown = 5;
    private static readonly TimeSpan _progressInterval = TimeSpan.FromSeconds(15);

    public static Command Create()
    {
        var all = new Option<bool>("--all") { Description = "Adds the analyzers and the slow tests." };
        var filter = new Option<string?>("--filter") { Description = "A dotnet test filter, such as Fraud." };
        var unit = new Option<bool>("--unit") { Description = "Only unit tests; needs no server." };
        var keep = new Option<bool>("--keep") { Description = "Leaves the tests' servers running for the next run." };
        var changed = new Option<string?>("--changed")
        {
            Description = "Only tests affected by changes since a commit, or since the last push.",
            HelpName = "COMMIT",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var system = new Option<bool>("--system")
        {
            Description = "Only the whole-system tests, which other runs leave out. Needs Docker with Compose.",
        };
        var command = new Command("test", "Builds everything and runs the everyday tests.")
        {
            all, filter, changed, unit, system, keep,
        };
        foreach (var other in new[] { all, unit })
        {
            command.Validators.Refuse(
                result => result.GetValue(system) && result.GetValue(other),
                $"{other.Name} cannot be combined with --system. Run one after the other.");
        }

        command.SetAction(async (parsed, cancellation) =>
        {
            InstalledPackage.RequireSources("test");
            var isChanged = parsed.GetResult(changed) is not null;
            var selection = isChanged
                ? await TestSelection.FromChangesAsync(parsed.GetValue(filter), parsed.GetValue(changed), cancellation)
                : new TestSelection(parsed.GetValue(filter), Classes: null);
            var isNarrowed = isChanged || parsed.GetValue(unit) || selection.Filter is not null;
            var tier = parsed.GetValue(system) ? TestTier.System
                : parsed.GetValue(all) || isNarrowed ? TestTier.All
                : TestTier.Everyday;
            return await RunAsync(
                selection with { Tier = tier },
                unit: parsed.GetValue(unit) || !selection.Has(TestSelection.IntegrationTests),
                analyze: parsed.GetValue(all) || isChanged,
                parsed.GetValue(keep),
                cancellation);
        });
        return command;
    }

    private static async Task<int> RunAsync(
        TestSelection selection, bool unit, bool analyze, bool keep, CancellationToken cancellation)
    {
        if (selection.Classes is { } classes)
        {
            Terminal.Write($"The change affects {classes.Count} test classes. Long ones run only if edited.");
        }

        TestProject[] projects = [.. new[] { TestSelection.UnitTests, TestSelection.IntegrationTests }
            .Where(name => name == TestSelection.UnitTests ? selection.Tier != TestTier.System : !unit)
            .Select(name => new TestProject(name))];
        TestCounts counts;
        try
        {
            InfrastructureAddresses? addresses = null;
            await Terminal.RunAsync("building", async report =>
            {
                // Install and start the servers during the build, since that is mostly waiting.
                report("building everything (a few minutes the first time)");
                var building = ReleaseBuild.RunAsync(Path.Combine(Repository.Root, "Ecom.sln"), cancellation, analyze);
                var starting = unit ? null : TestInfrastructure.StartAsync(report, cancellation);
                await Task.WhenAll(building, starting ?? Task.CompletedTask);
                addresses = starting is null ? null : await starting;
                report($"running the tests, with their logs in {TestProject.ResultFolder}");
            });
            counts = await TestAsync(projects, selection, addresses, cancellation);
        }
        finally
        {
            if (!unit && !keep)
            {
                await TestInfrastructure.StopAsync(purge: false, _ => { }, CancellationToken.None);
            }
        }

        ShowResults([.. projects.Select(project => project.ResultFile).Where(File.Exists).Select(XDocument.Load)]);
        if (selection.Tier == TestTier.Everyday)
        {
            var slow = selection with { Tier = TestTier.Slow };
            var added = await Task.WhenAll(projects.Select(project => project.CountAsync(slow, cancellation)));
            Terminal.Write($"./ecom test --all adds about {added.Sum():N0} slower tests and the analyzers.");
        }

        Terminal.Write(counts.ToString());
        return counts is { Failed: 0, Passed: > 0 } ? 0 : 1;
    }

    private static async Task<TestCounts> TestAsync(
        TestProject[] projects,
        TestSelection selection,
        InfrastructureAddresses? addresses,
        CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        var progress = await Task.WhenAll(projects.Select(async project =>
            new TestProgress(project.Name, await project.CountAsync(selection, cancellation), Terminal.Write)));
        await using var timer = TimeProvider.System.CreateTimer(_ => Show(), null, TimeSpan.Zero, _progressInterval);
        var results = await Task.WhenAll(
            projects.Zip(progress, (project, own) => project.RunAsync(selection, addresses, own, cancellation)));
        return results.Aggregate(new TestCounts(0, 0), (sum, next) => sum + next);

        void Show() => Terminal.Write($@"{watch.Elapsed:h\:mm\:ss}  {string.Join(" · ", progress.AsEnumerable())}");
    }

    private static void ShowResults(XDocument[] files)
    {
        Terminal.Write("The slowest classes, including the time that they waited for a processor:");
        foreach (var (name, tests, duration) in TrxResults.RankClasses(files).Take(SlowestShown))
        {
            Terminal.Write($"{duration.TotalSeconds,6:F0} s  {name} ({tests})");
        }

        foreach (var failure in TrxResults.DescribeFailures(files).Concat(TrxResults.ReadErrors(files)))
        {
            Terminal.Write($"\n{failure}\n");
        }
    }
}
