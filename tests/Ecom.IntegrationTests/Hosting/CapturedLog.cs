using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Ecom.IntegrationTests.Hosting;

/// <summary>Captures a service's log entries and their exceptions.</summary>
internal sealed class CapturedLog : ILoggerProvider, ILogger
{
    private readonly ConcurrentQueue<string> _entries = new();

    /// <summary>Whether one entry contains all the texts.</summary>
    public bool Has(params string[] texts) =>
        _entries.Any(entry => texts.All(text => entry.Contains(text, StringComparison.Ordinal)));

    public ILogger CreateLogger(string categoryName) => this;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter) => _entries.Enqueue($"{formatter(state, exception)} {exception}");

    public void Dispose() => _entries.Clear();
}
