using System.Diagnostics;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Testing;

/// <summary>Lists and runs the tests of a project that has been built.</summary>
internal sealed class TestProject(string name)
{
    public static string ResultFolder => Path.Combine(Repository.MainInstance, "test-results");

    public string Name => name;

    public string ResultFile => Path.Combine(ResultFolder, name + ".trx");

    /// <summary>Counts the selected tests. A theory whose cases xunit cannot list counts as one.</summary>
    public async Task<int> CountAsync(TestSelection selection, CancellationToken cancellation)
    {
        var list = await ExternalCommand.RunAsync("dotnet", [.. GetArguments(selection), "--list-tests"], cancellation);
        return list.Split('\n').Count(line => line.StartsWith($"    {name}.", StringComparison.Ordinal));
    }

    /// <summary>Runs the selected tests, and writes all that they and their services print to a log file.</summary>
    public async Task<TestCounts> RunAsync(
        TestSelection selection,
        InfrastructureAddresses? addresses,
        TestProgress progress,
        CancellationToken cancellation)
    {
        Directory.CreateDirectory(ResultFolder);
        File.Delete(ResultFile);
        await using var log = new StreamWriter(Path.ChangeExtension(ResultFile, "log")) { AutoFlush = true };
        var result = await ExternalCommand.TryRunAsync(CreateStart(selection, addresses), Read, cancellation);
        return TrxResults.Read(ResultFile, result.ExitCode);

        void Read(string line)
        {
            log.WriteLine(line);
            progress.Read(line);
        }
    }

    private string[] GetArguments(TestSelection selection) =>
    [
        "test", Path.Combine(Repository.Root, "artifacts", "bin", name, "release", name + ".dll"), "--nologo",
        "--filter", selection.GetFilter(name),
    ];

    private ProcessStartInfo CreateStart(TestSelection selection, InfrastructureAddresses? addresses)
    {
        var start = new ProcessStartInfo("dotnet",
        [
            .. GetArguments(selection), "--logger", "console;verbosity=normal",
            "--logger", $"trx;LogFileName={name}.trx", "--results-directory", ResultFolder,
            "--blame-hang-timeout", selection.Tier == TestTier.System ? "30m" : "20m", "--blame-hang-dump-type", "none",

            // Some unit tests wait for timers or for each other, so one extra thread keeps the cores busy.
            .. name == TestSelection.UnitTests
                ? ["--", $"xUnit.MaxParallelThreads={Environment.ProcessorCount + 1}"]
                : Array.Empty<string>(),
        ]);

        // The progress is read from the output.
        start.Environment["DOTNET_CLI_UI_LANGUAGE"] = "en";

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

        return start;
    }
}
