using System.Diagnostics;
using Ecom.Training.Deep;
using Ecom.Training.Trainers.Recommenders;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;

namespace Ecom.Training.Runs;

/// <summary>Reports whether libtorch loads. A child process tries it once, because the library takes 250 MB.</summary>
internal sealed class TorchCheck(TrainingProcess processes, IOptions<TrainingOptions> options) : IHealthCheck
{
    public const string Command = "check-torch";

    private readonly Lazy<Task<HealthCheckResult>> _result = new(() => ProbeAsync(processes, options.Value.TorchPath));

    /// <summary>The child process's entry point.</summary>
    public static int Run() => Libtorch.CreateTrainer().TryLoad() is null ? 0 : 1;

    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default) =>
        _result.Value.IsCompleted ? _result.Value : Task.FromResult(HealthCheckResult.Healthy("The check is running."));

    private static async Task<HealthCheckResult> ProbeAsync(TrainingProcess processes, string? path)
    {
        if (string.IsNullOrEmpty(path) && !TorchRuntime.IsInstalled)
        {
            return HealthCheckResult.Healthy("libtorch is not installed. Only the trainers vae and ncf need it.");
        }

        using var child = Process.Start(processes.CreateStartInfo(Command))!;
        await child.WaitForExitAsync();
        return child.ExitCode == 0
            ? HealthCheckResult.Healthy()
            : HealthCheckResult.Degraded(
                "libtorch cannot be loaded, so vae and ncf cannot be trained. A run of either reports the cause.");
    }
}
