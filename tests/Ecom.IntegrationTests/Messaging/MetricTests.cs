using System.Diagnostics.Metrics;
using Ecom.Hosting;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>Compares the metrics of queues and connection pools with the state of real servers.</summary>
public sealed class MetricTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task A_queue_reports_its_waiting_messages()
    {
        await using var service = await TrialService.StartAsync(backends, null, "00:00:01");
        await service.DropConsumersAsync();
        await service.SendRawAsync("{}");
        await service.SendRawAsync("{}");

        var values = await Eventually.ReadAsync(
            async () =>
            {
                await service.GetAsync("/health/ready");
                return Read(service.Services);
            },
            found => found.Contains("ecom.queue.messages trial-live=2"));

        Assert.Contains("ecom.queue.messages trial-history=0", values);
        Assert.Contains("ecom.queue.in_flight trial-live=0", values);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task A_pool_reports_its_connections_and_waiting_requests_with_any_number_of_hosts(int hosts)
    {
        var database = await backends.CreateDatabaseAsync("pool");
        var settings = new NpgsqlConnectionStringBuilder(database.ConnectionString) { MaxPoolSize = 2, Timeout = 0 };
        settings.Host = string.Join(',', Enumerable.Repeat(settings.Host, hosts));
        await using var services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        using var metrics = new PoolMetrics(new ServiceIdentity("pool"), services.GetRequiredService<IMeterFactory>());
        await metrics.StartAsync(default);
        await using var pool = new NpgsqlDataSourceBuilder(settings.ConnectionString) { Name = "pool" }.Build();
        await using var unnamed = NpgsqlDataSource.Create(database.ConnectionString);
        await using var uncounted = await unnamed.OpenConnectionAsync();
        var connections = new List<NpgsqlConnection>();
        while (connections.Count < 2 * hosts)
        {
            connections.Add(await pool.OpenConnectionAsync());
        }

        var waiting = pool.OpenConnectionAsync().AsTask();
        Assert.Equal(
            ["ecom.pool.idle=0", "ecom.pool.max=2", $"ecom.pool.used={2 * hosts}", "ecom.pool.waiting=1"],
            Read(services));

        connections.ForEach(connection => connection.Dispose());
        await (await waiting).DisposeAsync();
        Assert.Equal(
            [$"ecom.pool.idle={2 * hosts}", "ecom.pool.max=2", "ecom.pool.used=0", "ecom.pool.waiting=0"],
            Read(services));
    }

    // The page /metrics would mix the values of all services in the test's process.
    private static List<string> Read(IServiceProvider services)
    {
        var (values, scope) = (new List<string>(), services.GetRequiredService<IMeterFactory>());
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.IsObservable && instrument.Meter.Scope == scope)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<int>(Add);
        listener.SetMeasurementEventCallback<long>(Add);
        listener.Start();
        listener.RecordObservableInstruments();
        return [.. values.Order(StringComparer.Ordinal)];

        void Add<T>(Instrument instrument, T value, ReadOnlySpan<KeyValuePair<string, object?>> tags, object? _) =>
            values.Add($"{instrument.Name}{string.Concat(tags.ToArray().Select(tag => $" {tag.Value}"))}={value}");
    }
}
