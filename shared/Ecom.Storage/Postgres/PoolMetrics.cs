using System.Diagnostics.Metrics;
using Ecom.Hosting;
using Microsoft.Extensions.Hosting;

namespace Ecom.Storage.Postgres;

/// <summary>Reports the state of the service's connection pool.</summary>
/// <remarks>
/// Npgsql's instruments are not exported directly. With several hosts it reports each host's pool under the same name,
/// and it labels an unnamed pool with its connection string.
/// </remarks>
internal sealed class PoolMetrics(ServiceIdentity service, IMeterFactory meters) : IHostedService, IDisposable
{
    private const string Count = "db.client.connection.count";
    private const string Max = "db.client.connection.max";
    private const string Pending = "db.client.connection.npgsql.pending_requests";

    private readonly MeterListener _npgsql = new();
    private readonly Lock _reading = new();
    private (int Used, int Idle, int Max) _pool;
    private int _waiting;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        _npgsql.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument is { Meter.Name: "Npgsql", Name: Count or Max or Pending })
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _npgsql.SetMeasurementEventCallback<int>((instrument, value, tags, _) => Add(instrument.Name, value, tags));
        _npgsql.Start();
        var meter = meters.Create("Ecom.Postgres");
        meter.CreateObservableGauge(
            "ecom.pool.used", () => Read().Used, "{connection}", "Connections to PostgreSQL that are in use.");
        meter.CreateObservableGauge(
            "ecom.pool.idle", () => Read().Idle, "{connection}", "Connections to PostgreSQL that are open but unused.");
        meter.CreateObservableGauge(
            "ecom.pool.max",
            () => Read().Max,
            "{connection}",
            "The maximum number of connections to one PostgreSQL host.");
        meter.CreateObservableGauge(
            "ecom.pool.waiting",
            () => Volatile.Read(ref _waiting),
            "{request}",
            "Requests that wait for a connection to PostgreSQL.");
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => _npgsql.Dispose();

    private static bool HasTag(ReadOnlySpan<KeyValuePair<string, object?>> tags, string name, string value)
    {
        foreach (var tag in tags)
        {
            if (tag.Key == name)
            {
                return tag.Value as string == value;
            }
        }

        return false;
    }

    private (int Used, int Idle, int Max) Read()
    {
        lock (_reading)
        {
            _pool = default;
            _npgsql.RecordObservableInstruments();
            return _pool;
        }
    }

    private void Add(string instrument, int value, ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        if (!HasTag(tags, "db.client.connection.pool.name", service.Name))
        {
            return;
        }

        switch (instrument)
        {
            case Pending:
                Interlocked.Add(ref _waiting, value);
                break;
            case Max:
                // Only the primary's pool is in use.
                _pool.Max = Math.Max(_pool.Max, value);
                break;
            case Count when HasTag(tags, "db.client.connection.state", "used"):
                _pool.Used += value;
                break;
            default:
                _pool.Idle += value;
                break;
        }
    }
}
