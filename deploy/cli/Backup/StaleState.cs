using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Setup;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;
using StackExchange.Redis;

namespace Ecom.Cli.Backup;

/// <summary>
/// Deletes stale data from Redis and the broker, so that it does not mix with restored data. Only the platform's own
/// keys and queues are deleted.
/// </summary>
internal static class StaleState
{
    private const int KeyBatchSize = 1_000;
    private static readonly string[] _delays = ["10s", "1m", "10m", "1h"];

    /// <summary>Verifies that both servers are usable before anything is changed.</summary>
    /// <exception cref="SetupException">A server does not respond or rejects the password.</exception>
    public static async Task CheckAsync(InfrastructureAddresses servers, CancellationToken cancellation)
    {
        string? tlsFailure = null;
        try
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(
                RedisAddress.Parse(servers.Redis, reason => tlsFailure = reason));
            await redis.GetDatabase().PingAsync();
            await using var broker = await ConnectAsync(servers.RabbitMq, cancellation);
        }
        catch (Exception failure) when ((tlsFailure ?? ServerCertificate.DescribeFailure(failure)) is { } reason)
        {
            throw new SetupException($"{reason} No data was changed.", failure);
        }
        catch (Exception failure) when (failure is RedisException or TimeoutException or BrokerUnreachableException)
        {
            var (server, variable) =
                failure is BrokerUnreachableException ? ("RabbitMQ", "ECOM_RABBITMQ") : ("Redis", "ECOM_REDIS");
            throw new SetupException(
                $"{server} is unreachable or rejects the password: check {variable}. No data was changed.", failure);
        }
    }

    /// <summary>Deletes the keys and queues. All services must be stopped.</summary>
    public static async Task DeleteAsync(InfrastructureAddresses servers, CancellationToken cancellation)
    {
        await DeleteKeysAsync(servers.Redis, cancellation);
        await DeleteQueuesAsync(servers.RabbitMq, cancellation);
    }

    private static Task<IConnection> ConnectAsync(string address, CancellationToken cancellation) =>
        BrokerAddress.Parse(address).CreateFactory().CreateConnectionAsync(cancellation);

    internal static async Task DeleteKeysAsync(string configuration, CancellationToken cancellation)
    {
        await using var redis = await ConnectionMultiplexer.ConnectAsync(RedisAddress.Parse(configuration));
        var database = redis.GetDatabase();

        // After a failover, the client still lists the dead primary.
        foreach (var server in redis.GetServers().Where(server => server is { IsConnected: true, IsReplica: false }))
        {
            foreach (var service in ServiceDefinition.All)
            {
                var keys = server.KeysAsync(database.Database, $"{service.Name}:*", KeyBatchSize)
                    .Where(key => key != ServerClaims.Key);
                await foreach (var batch in keys.Chunk(KeyBatchSize).WithCancellation(cancellation))
                {
                    // Delete one by one, because a cluster may keep the keys on different nodes.
                    await Task.WhenAll(batch.Select(key => database.KeyDeleteAsync(key)));
                }
            }
        }
    }

    // The services declare their queues again at start-up. Deleting a missing queue is harmless.
    private static async Task DeleteQueuesAsync(string address, CancellationToken cancellation)
    {
        string[] endings = ["-live", "-history", "_error", .. _delays.Select(delay => $"_retry_{delay}")];
        var queues = ServiceDefinition.All.SelectMany(service => endings.Select(ending => service.Name + ending));
        await using var connection = await ConnectAsync(address, cancellation);
        await using var channel = await connection.CreateChannelAsync(cancellationToken: cancellation);
        foreach (var queue in queues)
        {
            await channel.QueueDeleteAsync(queue, ifUnused: false, ifEmpty: false, cancellationToken: cancellation);
        }
    }
}
