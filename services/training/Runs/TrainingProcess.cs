using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;
using Ecom.Hosting.Keys;
using Ecom.Training.Data;
using Ecom.Training.Tasks;
using Ecom.Training.Trainers.Recommenders;
using Microsoft.Extensions.Options;

namespace Ecom.Training.Runs;

/// <summary>The outcome of a training process.</summary>
/// <param name="Result">Null when it failed.</param>
/// <param name="Error">Why it failed.</param>
/// <param name="IsStoppedByChecks">Whether a data check was the cause.</param>
internal sealed record ProcessOutcome(TrainingResult? Result, string? Error, bool IsStoppedByChecks = false);

/// <summary>
/// Starts this service's executable as a child process for one run, monitors it, and kills it on request.
/// </summary>
internal sealed class TrainingProcess(
    IConfiguration configuration, IOptions<TrainingOptions> options, IOptions<ApiKeyOptions> keys)
{
    /// <summary>Runs a task to its end.</summary>
    /// <param name="task">The task to run.</param>
    /// <param name="onReport">Called on another thread for each report.</param>
    /// <param name="log">Receives the output of the process.</param>
    /// <param name="cancellation">Kills the process and its children.</param>
    /// <exception cref="OperationCanceledException">It was killed.</exception>
    public async Task<ProcessOutcome> RunAsync(
        TrainingTask task, Action<TrainingReport> onReport, LogTail log, CancellationToken cancellation)
    {
        using var process = Process.Start(CreateStartInfo("train", "--run", task.RunId.ToString()))
            ?? throw new InvalidOperationException("The training process did not start.");
        try
        {
            return await ListenAsync(process, task, onReport, log, cancellation);
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
                await process.WaitForExitAsync(CancellationToken.None);
            }
        }
    }

    /// <summary>Describes a child process of this service's program, without the servers' passwords.</summary>
    public ProcessStartInfo CreateStartInfo(params string[] arguments)
    {
        // Use the host of this runtime, wherever it is installed. In a test, the current process is not the service.
        var dotnet = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../../dotnet"));
        var start = new ProcessStartInfo(dotnet, [typeof(TrainingProcess).Assembly.Location, .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        // It needs no database and no broker, so it does not get their passwords.
        foreach (var secret in start.Environment.Keys.Where(IsForParentOnly).ToArray())
        {
            start.Environment.Remove(secret);
        }

        foreach (var service in DataFeed.Services)
        {
            start.Environment[DataFeed.GetVariableName(service)] = configuration[$"Services:{service}"];
        }

        start.Environment[TrainingChild.KeyVariable] = keys.Value.Own;
        start.Environment[Libtorch.PathVariable] = options.Value.TorchPath;
        // OpenMP threads would otherwise spin while waiting and take the cores from other processes.
        start.Environment.TryAdd("OMP_WAIT_POLICY", "passive");
        start.Environment[LowPriority.Variable] = options.Value.LowPriority.ToString();
        start.Environment["DOTNET_GCHeapHardLimit"] =
            (options.Value.MemoryLimit * 1_048_576L).ToString("X", CultureInfo.InvariantCulture);
        return start;
    }

    private static bool IsForParentOnly(string variable) =>
        variable.StartsWith("ConnectionStrings__", StringComparison.OrdinalIgnoreCase)
        || variable.StartsWith("Privacy__", StringComparison.OrdinalIgnoreCase);

    /// <summary>Sends a process its task and reads its reports until it exits.</summary>
    private static async Task<ProcessOutcome> ListenAsync(
        Process process,
        TrainingTask task,
        Action<TrainingReport> onReport,
        LogTail log,
        CancellationToken cancellation)
    {
        var end = new ProcessOutcome(null, null);
        var lastLine = string.Empty;
        var errors = ReadLinesAsync(process.StandardError, log.Add, cancellation);
        var reports = ReadLinesAsync(
            process.StandardOutput,
            line =>
            {
                if (Parse(line) is not { } report)
                {
                    lastLine = line;
                    log.Add(line);
                    return;
                }

                end = report switch
                {
                    { Result: { } result } => new(result, null),
                    { Error: { } error } => new(null, error),
                    _ => end,
                };
                onReport(report);
            },
            cancellation);
        await SendAsync(process, task, cancellation);
        await Task.WhenAll(errors, reports);
        await process.WaitForExitAsync(cancellation);
        return (end, process.ExitCode) switch
        {
            ({ Error: not null }, _) => end,
            ({ Result: not null }, 0) => end,
            var (_, code) => new(null, string.Create(
                CultureInfo.InvariantCulture,
                $"The training process ended with exit code {code} without a result (137 and 134: likely too little "
                    + $"memory, see Training:MemoryLimitMegabytes). Read the run's log. {lastLine}").TrimEnd()),
        };
    }

    private static async Task SendAsync(Process process, TrainingTask task, CancellationToken cancellation)
    {
        try
        {
            var line = JsonSerializer.Serialize(task, JsonSerializerOptions.Web);
            await process.StandardInput.WriteLineAsync(line.AsMemory(), cancellation);
            await process.StandardInput.FlushAsync(cancellation);
        }
        catch (IOException)
        {
            // The process exited before reading its task. Its exit code gives the reason.
        }
    }

    private static async Task ReadLinesAsync(
        StreamReader reader, Action<string> onLine, CancellationToken cancellation)
    {
        while (await reader.ReadLineAsync(cancellation) is { } line)
        {
            onLine(line);
        }
    }

    private static TrainingReport? Parse(string line)
    {
        try
        {
            return line.StartsWith('{')
                ? JsonSerializer.Deserialize<TrainingReport>(line, JsonSerializerOptions.Web)
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
