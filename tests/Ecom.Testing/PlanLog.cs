using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Ecom.Testing;

/// <summary>
/// Collects the plans of all statements on a database through <c>auto_explain</c>, so that a test can measure what a
/// service's methods read.
/// </summary>
public sealed class PlanLog : ILoggerFactory, ILogger
{
    private const string Options =
        "-c session_preload_libraries=auto_explain -c auto_explain.log_min_duration=0 -c auto_explain.log_analyze=on"
        + " -c auto_explain.log_format=json -c auto_explain.log_level=notice -c client_min_messages=notice";

    private readonly ConcurrentQueue<string> _plans = [];

    /// <summary>Connects as a superuser, with plan logging enabled.</summary>
    /// <param name="administrator">Connection string of a superuser.</param>
    /// <param name="schema">Schema of the service.</param>
    public NpgsqlDataSource Connect(string administrator, string schema)
    {
        var connection = new NpgsqlConnectionStringBuilder(administrator) { SearchPath = schema, Options = Options };
        return new NpgsqlDataSourceBuilder(connection.ConnectionString).UseLoggerFactory(this).Build();
    }

    /// <summary>
    /// Runs an action and returns each node of its statements' plans with its row count. See <see cref="QueryPlan"/>.
    /// </summary>
    public async Task<IReadOnlyList<(string Node, double Rows)>> MeasureRowsAsync(Func<Task> work)
    {
        ArgumentNullException.ThrowIfNull(work);
        _plans.Clear();
        await work();
        return [.. _plans.SelectMany(plan => QueryPlan.ParseRows($"[{plan}]"))];
    }

    /// <inheritdoc />
    public ILogger CreateLogger(string categoryName) => this;

    /// <inheritdoc />
    public void AddProvider(ILoggerProvider provider)
    {
    }

    /// <inheritdoc />
    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    /// <inheritdoc />
    public bool IsEnabled(LogLevel logLevel) => true;

    /// <inheritdoc />
    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        ArgumentNullException.ThrowIfNull(formatter);
        const string Begin = " plan:\n";
        var text = formatter(state, exception);
        if (text.IndexOf(Begin, StringComparison.Ordinal) is > 0 and var at)
        {
            _plans.Enqueue(text[(at + Begin.Length)..]);
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
    }
}
