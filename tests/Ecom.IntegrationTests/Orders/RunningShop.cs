using Dapper;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Ecom.IntegrationTests.Orders;

/// <summary>Runs the consumers of shop events, so that a test can choose the order of their messages.</summary>
internal sealed class RunningShop : IAsyncDisposable
{
    private static readonly string[] _schemas =
        ["feature_store", "fraud", "profiling", "recommendation", "forecasting", "analytics"];

    private readonly Dictionary<string, ServiceHost> _hosts = [];
    private readonly Dictionary<string, TestDatabase> _databases = [];

    /// <param name="backends">Servers.</param>
    /// <param name="ingestion">The address of the log, for rebuilds.</param>
    public static async Task<RunningShop> StartAsync(Backends backends, Uri ingestion)
    {
        var shop = new RunningShop();
        var (redis, broker) = (await backends.CreateRedisDatabaseAsync(), await backends.CreateVirtualHostAsync());
        foreach (var schema in _schemas)
        {
            shop._databases[schema] = await backends.CreateDatabaseAsync(schema);
            if (schema == "analytics")
            {
                // The tests choose the order of the messages, so it must not read them from the log.
                await shop.QueryAsync(schema, "update log_fill set stage = 'done' returning stage");
            }

            var configuration = new Dictionary<string, string?>
            {
                // Six services run concurrently, alongside other tests.
                ["ConnectionStrings:Postgres"] = shop._databases[schema].ConnectionString + ";Maximum Pool Size=8",
                ["ConnectionStrings:Redis"] = redis,
                ["ConnectionStrings:RabbitMq"] = broker.ToString(),
                ["Services:Ingestion"] = ingestion.ToString(),
                ["Telemetry:SampleRatio"] = "0",
            };
            shop._hosts[schema] = await HostedSystem.StartServiceAsync(schema.Replace('_', '-'), configuration);
        }

        return shop;
    }

    public ServiceHost GetHost(string schema) => _hosts[schema];

    /// <summary>Reads one column from a service's database.</summary>
    public async Task<IEnumerable<string>> QueryAsync(string schema, string sql)
    {
        await using var connection = new NpgsqlConnection(_databases[schema].ConnectionString);
        return await connection.QueryAsync<string>(sql);
    }

    /// <summary>Publishes as ingestion's outbox does, and waits until the services are quiet.</summary>
    public async Task DeliverAsync(IEnumerable<(Guid Id, object Message)> messages)
    {
        var bus = _hosts[_schemas[0]].Services.GetRequiredService<IBus>();
        foreach (var (id, message) in messages)
        {
            await bus.Publish(
                message, message.GetType(), Pipe.Execute<PublishContext>(context => context.MessageId = id));
        }

        await Quiet.SettleAsync(_hosts.Values);
    }

    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(_hosts.Values.Select(host => host.DisposeAsync().AsTask()));
}
