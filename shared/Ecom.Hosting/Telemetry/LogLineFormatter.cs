using System.Diagnostics;
using System.Globalization;
using Ecom.Hosting.Jobs;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace Ecom.Hosting.Telemetry;

/// <summary>Formats each log entry as one line with time, level, category, text and trace id.</summary>
internal sealed class LogLineFormatter(TimeProvider clock) : ConsoleFormatter(FormatName)
{
    public const string FormatName = "line";

    private readonly Lock _lock = new();
    private readonly Outage _retries = new(clock);

    /// <inheritdoc />
    public override void Write<TState>(
        in LogEntry<TState> logEntry, IExternalScopeProvider? scopeProvider, TextWriter textWriter)
    {
        var text = logEntry.Formatter(logEntry.State, logEntry.Exception);
        if (IsRepeatedRetry(text, logEntry.Exception))
        {
            return;
        }

        var time = clock.GetUtcNow().ToString("yyyy-MM-ddTHH:mm:ss.fffZ", CultureInfo.InvariantCulture);
        textWriter.Write($"{time} {GetLevelName(logEntry.LogLevel)}: {logEntry.Category}[{logEntry.EventId.Id}] ");
        textWriter.Write(ToSingleLine(text));
        if (logEntry.Exception is { } error)
        {
            textWriter.Write(' ');
            textWriter.Write(ToSingleLine(error.ToString()));
        }

        if (Activity.Current is { IdFormat: ActivityIdFormat.W3C } activity)
        {
            textWriter.Write($" trace={activity.TraceId}");
        }

        textWriter.WriteLine();
    }

    // While a server is unavailable, MassTransit logs every attempt of every message with kilobytes of stack trace.
    private bool IsRepeatedRetry(string text, Exception? error)
    {
        if (error is null || !text.StartsWith("R-RETRY ", StringComparison.Ordinal))
        {
            return false;
        }

        lock (_lock)
        {
            return !_retries.ShouldLog(error);
        }
    }

    // Line breaks are removed so that client input cannot forge a log line.
    private static string ToSingleLine(string text) => text.ReplaceLineEndings(" ");

    private static string GetLevelName(LogLevel level) => level switch
    {
        LogLevel.Trace => "trce",
        LogLevel.Debug => "dbug",
        LogLevel.Information => "info",
        LogLevel.Warning => "warn",
        LogLevel.Error => "fail",
        _ => "crit",
    };
}
