using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Lab.Bench;

/// <summary>Checks that there is a system to measure.</summary>
internal static class RunningSystem
{
    /// <param name="folder">The folder of the instance; null for the main one.</param>
    /// <exception cref="SetupException">A service is not running.</exception>
    public static InstanceDirectory Require(string? folder = null)
    {
        var instance = new InstanceDirectory(folder ?? Repository.MainInstance);
        var stopped = ServiceDefinition.All.Select(service => service.Name)
            .Except(instance.Processes.All().Select(process => process.Name)).ToArray();
        return stopped.Length == 0
            ? instance
            : throw new SetupException(
                $"This command needs a running system. Run ./ecom up. Not running: {string.Join(", ", stopped)}.");
    }
}
