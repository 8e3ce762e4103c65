using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Cli.Testing;

/// <summary>The servers of the tests: those that all share, and those that a killed test run left behind.</summary>
internal static class TestInfrastructure
{
    private const string Memory = "/dev/shm";
    private const long LeastRoom = 6L << 30;

    /// <summary>
    /// Starts the shared servers. They, and those that tests start, use memory for a disk if there is room.
    /// </summary>
    public static async Task<InfrastructureAddresses> StartAsync(Action<string> report, CancellationToken cancellation)
    {
        // Plan tests with a million rows take more than 24 GB.
        if (Environment.GetEnvironmentVariable(ServerAccount.DataVariable) is null
            && Environment.GetEnvironmentVariable("ECOM_TEST_PLAN_ROWS") is null
            && Directory.Exists(Memory) && new DriveInfo(Memory).AvailableFreeSpace >= LeastRoom)
        {
            Environment.SetEnvironmentVariable(ServerAccount.DataVariable, Memory);
        }

        await RemoveOwnAsync(cancellation);
        await DebianPackages.EnsureAsync([DebianPackages.PgBouncer], report, cancellation);
        await InstallLibrariesAsync(report, cancellation);
        var instance = new InstanceDirectory(Repository.TestInstance);
        return await new PrivateInfrastructure(instance, forTests: true)
            .StartAsync(new GivenAddresses(), report, cancellation);
    }

    public static async Task StopAsync(bool purge, Action<string> report, CancellationToken cancellation)
    {
        await RemoveOwnAsync(cancellation);
        if (!Directory.Exists(Repository.TestInstance))
        {
            return;
        }

        var instance = new InstanceDirectory(Repository.TestInstance);
        var infrastructure = new PrivateInfrastructure(instance, forTests: true);

        // Their data is of no further use, and may take memory. Their logs are. Killed, PostgreSQL would leave memory
        // of the system behind.
        await instance.Processes.KillAllAsync(except: PostgresServer.Name, cancellation);
        await infrastructure.StopAsync(report, cancellation);
        infrastructure.Purge();
        if (purge)
        {
            instance.Purge();
            Directory.Delete(instance.Root, recursive: true);
        }
    }

    // What others send with is tested as they use it: in Node.js, and in a browser.
    private static async Task InstallLibrariesAsync(Action<string> report, CancellationToken cancellation)
    {
        await DebianPackages.EnsureAsync([DebianPackages.Npm, DebianPackages.Chromium], report, cancellation);
        foreach (var package in new[] { "tests/libraries", "shared/ecom-browser" })
        {
            await NodeModules.EnsureAsync(package, report, cancellation);
        }
    }

    private static async Task RemoveOwnAsync(CancellationToken cancellation)
    {
        if (!Directory.Exists(Repository.OwnTestInstances))
        {
            return;
        }

        foreach (var path in Directory.GetDirectories(Repository.OwnTestInstances))
        {
            await EcomSystem.RemoveAsync(path, cancellation);
        }
    }
}
