using System.Diagnostics;
using System.Globalization;
using System.Text.Json;

namespace Ecom.Training.Runs;

/// <summary>What a training process is given and what it reports, in lines of JSON.</summary>
internal static class TrainingDialogue
{
    /// <summary>Hands a process its task, and listens until it has ended.</summary>
    public static async Task<TrainingProcessEnd> ListenAsync(
        Process process,
        TrainingTask task,
        Action<TrainingReport> onReport,
        LogTail log,
        CancellationToken cancellation)
    {
        var end = new TrainingProcessEnd(null, null);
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
            // It ended before it had read its task: the exit code tells.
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
