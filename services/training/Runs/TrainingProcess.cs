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
/// Starts this service's executable as a child process, monitors a run in it, and kills it on request.
/// </summary>
/// <remarks>The first runs after an import pass on their process, whose code is then already compiled.</remarks>
internal sealed class TrainingProcess(
    IConfiguration configuration, IOptions<TrainingOptions> options, IOptions<ApiKeyOptions> keys)
{
    private static readonly TimeSpan _maxIdle = TimeSpan.FromSeconds(3);

    private Child? _idle;

    /// <summary>Runs a task to its end.</summary>
    /// <param name="task">The task to run.</param>
    /// <param name="sharesProcess">Whether it may use the process of a run that has just succeeded.</param>
    /// <param name="onReport">Called on another thread for each report.</param>
    /// <param name="log">Receives the output of the process.</param>
    /// <param name="cancellation">Kills the process and its children.</param>
    /// <exception cref="OperationCanceledException">It was killed.</exception>
    public async Task<ProcessOutcome> RunAsync(
        TrainingTask task,
        bool sharesProcess,
        Action<TrainingReport> onReport,
        LogTail log,
        CancellationToken cancellation)
    {
        var child = (sharesProcess ? Interlocked.Exchange(ref _idle, null) : null)
            ?? new Child(CreateStartInfo("train", "--run", task.RunId.ToString()), log);
        ProcessOutcome? outcome = null;
        try
        {
            child.Log = log;
            return outcome = await ListenAsync(child, task, onReport, cancellation);
        }
        finally
        {
            if (sharesProcess && outcome?.Result is not null
                && Interlocked.CompareExchange(ref _idle, child, null) is null)
            {
                _ = EndIfUnusedAsync(child, log);
            }
            else
            {
                await child.DisposeAsync();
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

    private async Task EndIfUnusedAsync(Child child, LogTail lastRun)
    {
        await Task.Delay(_maxIdle);
        if (child.Log == lastRun && Interlocked.CompareExchange(ref _idle, null, child) == child)
        {
            await child.DisposeAsync();
        }
    }

    /// <summary>Sends a process its task, and reads its reports until it has a result or exits.</summary>
    private static async Task<ProcessOutcome> ListenAsync(
        Child child, TrainingTask task, Action<TrainingReport> onReport, CancellationToken cancellation)
    {
        var (process, lastLine) = (child.Process, string.Empty);
        string? error = null;
        await SendAsync(process, task, cancellation);
        while (await process.StandardOutput.ReadLineAsync(cancellation) is { } line)
        {
            if (Parse(line) is not { } report)
            {
                child.Log.Add(lastLine = line);
                continue;
            }

            onReport(report);
            error = report.Error ?? error;
            if (report.Result is { } result)
            {
                return new(result, null);
            }
        }

        // This also waits for the last lines of its errors.
        await process.WaitForExitAsync(cancellation);
        return new(null, error ?? string.Create(
            CultureInfo.InvariantCulture,
            $"The training process ended with exit code {process.ExitCode} without a result (137 and 134: likely too "
                + $"little memory, see Training:MemoryLimitMegabytes). Read the run's log. {lastLine}").TrimEnd());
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

    private sealed class Child : IAsyncDisposable
    {
        public Child(ProcessStartInfo start, LogTail log)
        {
            (Process, Log) = (Process.Start(start)!, log);
            Process.ErrorDataReceived += (_, output) =>
            {
                if (output.Data is { } line)
                {
                    Log.Add(line);
                }
            };
            Process.BeginErrorReadLine();
        }

        public Process Process { get; }

        /// <summary>The log of its latest run.</summary>
        public LogTail Log { get; set; }

        public async ValueTask DisposeAsync()
        {
            using (Process)
            {
                Process.Kill(entireProcessTree: true);
                await Process.WaitForExitAsync(CancellationToken.None);
            }
        }
    }
}
