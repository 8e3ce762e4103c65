using System.CommandLine;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Pack;
using Ecom.Cli.Services;
using Ecom.Cli.Testing;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom down</c></summary>
internal static class DownCommand
{
    public static Command Create()
    {
        var purge = new Option<bool>("--purge")
        {
            Description = "Also deletes all data, settings, secrets and logs. Backups stay.",
        };
        var command = new Command("down", "Stops everything that was started, including test servers.") { purge };
        command.SetAction((parsed, cancellation) => RunAsync(parsed.GetValue(purge), cancellation));
        return command;
    }

    private static async Task RunAsync(bool purge, CancellationToken cancellation)
    {
        Installation.RequireLocal("down", "docker compose down or helm uninstall");
        if (InstalledPackage.Programs is not null && !Directory.Exists(Repository.MainInstance))
        {
            throw new SetupException("There is no shop in this folder. Run this where you started it.");
        }

        await Terminal.RunAsync("stopping", async report =>
        {
            await EcomSystem.FromCheckout().DownAsync(purge, report, cancellation);
            await TestInfrastructure.StopAsync(purge, report, cancellation);
            await EcomSystem.RemoveAsync(Repository.FaultInstance, cancellation);
            await EcomSystem.RemoveAsync(Repository.ComparedInstance, cancellation);
        });
    }
}
