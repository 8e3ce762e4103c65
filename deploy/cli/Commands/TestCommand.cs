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
    private const string UnitTests = "Ecom.UnitTests";
    private const string IntegrationTests = "Ecom.IntegrationTests";
    private const int SlowestShown = 15;

    public static Command Create()
    {
        var filter = new Option<string?>("--filter") { Description = "A dotnet test filter, such as Name~Fraud." };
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
            Description = "Only the slow whole-system tests, which other runs leave out. Needs Docker with Compose.",
        };
        var command = new Command("test", "Builds everything and runs the tests.")
        {
            filter, changed, unit, system, keep,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            InstalledPackage.RequireSources("test");
            var selection = parsed.GetResult(changed) is null
                ? new TestSelection(parsed.GetValue(filter), Classes: null)
                : await TestSelection.FromChangesAsync(parsed.GetValue(filter), parsed.GetValue(changed), cancellation);
            return await RunAsync(
                selection with { IsSystem = parsed.GetValue(system) },
                unit: parsed.GetValue(unit) || !selection.Has(IntegrationTests),
                parsed.GetValue(keep),
                cancellation);
        });
        return command;
    }

    private static async Task<int> RunAsync(
        TestSelection selection, bool unit, bool keep, CancellationToken cancellation)
    {
        if (selection.Classes is { } classes)
        {
            Terminal.Write($"The change affects {classes.Count} test classes. Long ones run only if edited.");
        }

        string[] projects = [.. new[] { UnitTests, IntegrationTests }
            .Where(project => project == UnitTests ? !selection.IsSystem : !unit)];
        TestCounts[] results;
        try
        {
            InfrastructureAddresses? addresses = null;
            await Terminal.RunAsync("building", async report =>
            {
                // Install and start the servers during the build, since that is mostly waiting.
                report("building everything");
                var building = ReleaseBuild.RunAsync(
                    Path.Combine(Repository.Root, "Ecom.sln"), cancellation, analyze: true);
                var starting = unit ? null : TestInfrastructure.StartAsync(report, cancellation);
                await Task.WhenAll(building, starting ?? Task.CompletedTask);
                addresses = starting is null ? null : await starting;
            });
            results = await Task.WhenAll(
                projects.Select(project => TestAsync(project, selection, addresses, cancellation)));
        }
        finally
        {
            if (!unit && !keep)
            {
                await TestInfrastructure.StopAsync(purge: false, _ => { }, CancellationToken.None);
            }
        }

        ShowSlowest(projects);
        var counts = results.Aggregate(new TestCounts(0, 0), (sum, next) => sum + next);
        Terminal.Write(counts.ToString());
        return counts is { Failed: 0, Passed: > 0 } ? 0 : 1;
    }

    private static string GetResultFile(string project) =>
        Path.Combine(Repository.MainInstance, "test-results", project + ".trx");

    private static void ShowSlowest(string[] projects)
    {
        Terminal.Write("The slowest classes, including the time that they waited for a processor:");
        var files = projects.Select(GetResultFile).Where(File.Exists).Select(XDocument.Load);
        foreach (var (name, tests, duration) in TrxResults.RankClasses(files).Take(SlowestShown))
        {
            Terminal.Write($"{duration.TotalSeconds,6:F0} s  {name} ({tests})");
        }
    }

    private static async Task<TestCounts> TestAsync(
        string project, TestSelection selection, InfrastructureAddresses? addresses, CancellationToken cancellation)
    {
        var trx = GetResultFile(project);
        var results = Path.GetDirectoryName(trx)!;
        Directory.CreateDirectory(results);
        File.Delete(trx);
        var start = new ProcessStartInfo("dotnet",
        [
            "test", Path.Combine(Repository.Root, "artifacts", "bin", project, "release", project + ".dll"), "--nologo",
            "--logger", $"trx;LogFileName={project}.trx", "--results-directory", results,
            "--blame-hang-timeout", selection.IsSystem ? "30m" : "20m", "--blame-hang-dump-type", "none",
            "--filter", selection.GetFilter(project),

            // Some unit tests wait for timers or for each other, so one extra thread keeps the cores busy.
            .. project == UnitTests
                ? ["--", $"xUnit.MaxParallelThreads={Environment.ProcessorCount + 1}"]
                : Array.Empty<string>(),
        ]);

        // 64 MB, in hexadecimal. Many services in one process allocate quickly, and .NET collects every 2 MB by default
        // if the machine does not report its CPU cache size.
        start.Environment["DOTNET_GCgen0size"] = "4000000";

        // W^X memory protection benefits a service, but adds about 5 % to the test time.
        start.Environment["DOTNET_EnableWriteXorExecute"] = "0";

        // Tests do not run long enough to benefit from profile-guided optimisation.
        start.Environment["DOTNET_TieredPGO"] = "0";

        // LightGBM's threads sleep between rounds instead of spinning on cores that other tests need.
        start.Environment["OMP_WAIT_POLICY"] = "passive";
        if (addresses is not null)
        {
            start.Environment["ECOM_TEST_POSTGRES"] = addresses.Postgres;
            start.Environment["ECOM_TEST_REDIS"] = addresses.Redis;
            start.Environment["ECOM_TEST_RABBITMQ"] = addresses.RabbitMq;
            start.Environment["ECOM_TEST_RABBITMQ_MANAGEMENT"] = addresses.RabbitMqManagement?.AbsoluteUri;
        }

        var result = await ExternalCommand.TryRunAsync(start, Terminal.Write, cancellation);
        return TrxResults.Read(trx, result.ExitCode);
    }
}
