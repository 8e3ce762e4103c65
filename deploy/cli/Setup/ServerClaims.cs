using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;
using StackExchange.Redis;

namespace Ecom.Cli.Setup;

/// <summary>Reserves a Redis database and a RabbitMQ virtual host for one installation.</summary>
/// <param name="servers">The servers that others can use too. A private one has no address here.</param>
/// <param name="own">The installation.</param>
/// <param name="database">The claim on its database, which it has been allowed to use.</param>
internal sealed class ServerClaims(GivenAddresses servers, InstallationIdentity own, DatabaseClaim database)
{
    /// <summary>It has a service's prefix, because the Redis user may be limited to those.</summary>
    public const string Key = "console:installation";

    public const string Exchange = "ecom-installation";

    private readonly string _name = $"{own.Database}-{own.Id}";
    private readonly string _predecessor = $"{own.Database}-{database.Id ?? own.Id}";

    // Earlier releases left no claims, and an emptied Redis loses its claim while the services fill it again.
    private readonly bool _mayHaveData = database.HasTables || own.PredatesClaims;

    /// <summary>Called for a server that cannot be reached. Without it, such a server is an error.</summary>
    public Action<string>? Warn { get; init; }

    /// <exception cref="SetupException">A server is taken or cannot be reached.</exception>
    public Task CheckAsync(CancellationToken cancellation) => RunAsync(write: false, cancellation);

    /// <exception cref="SetupException">A server is taken or cannot be reached.</exception>
    public Task WriteAsync(CancellationToken cancellation) => RunAsync(write: true, cancellation);

    private async Task RunAsync(bool write, CancellationToken cancellation)
    {
        await RequireAsync(
            servers.Redis,
            address => TryRedisAsync(address, write),
            "The Redis database in ECOM_REDIS",
            "Add a free number, such as defaultDatabase=1, or use another server. If that installation is gone for "
            + "good, empty its database with FLUSHDB.");
        await RequireAsync(
            servers.RabbitMq,
            address => TryBrokerAsync(address, write, cancellation),
            "The virtual host in ECOM_RABBITMQ",
            "Create another virtual host, and name it at the end of the URL.");

        async Task RequireAsync(string? address, Func<string, Task<bool>> tryClaim, string subject, string advice)
        {
            try
            {
                if (address is not null && !await tryClaim(address))
                {
                    throw new SetupException($"{subject} belongs to another installation. {advice}");
                }
            }
            catch (Exception failure)
                when (failure is RedisException or TimeoutException or IOException or RabbitMQClientException)
            {
                var message = $"{subject} cannot be reserved for this installation. The command \"doctor\" says why.";
                if (Warn is null)
                {
                    throw new SetupException(message, failure);
                }

                if (write)
                {
                    Warn(message);
                }
            }
        }
    }

    private async Task<bool> TryRedisAsync(string address, bool write)
    {
        await using var connection = await ConnectionMultiplexer.ConnectAsync(RedisAddress.Parse(address));
        var redis = connection.GetDatabase();
        string? holder = await redis.StringGetAsync(Key);
        if (holder == _name)
        {
            return true;
        }

        var markers = await Task.WhenAll(
            ServiceDefinition.All.Select(service => redis.KeyExistsAsync(RedisMarker.GetKey(service.Name))));
        var isFree = holder is null ? _mayHaveData || !markers.Contains(true) : holder == _predecessor;
        return isFree
            && (!write || await redis.StringSetAsync(Key, _name, null, holder is null ? When.NotExists : When.Always));
    }

    private async Task<bool> TryBrokerAsync(string address, bool write, CancellationToken cancellation)
    {
        await using var broker = await BrokerAddress.Parse(address).CreateFactory().CreateConnectionAsync(cancellation);
        if (await TryAsync(channel => channel.ExchangeDeclarePassiveAsync(Exchange, cancellation)))
        {
            return await TryDeclareAsync(_name)
                || (await TryDeclareAsync(_predecessor) && (!write || await TryReplaceAsync()));
        }

        var isUsed = !_mayHaveData
            && await TryAsync(channel => channel.QueueDeclarePassiveAsync("profiling-order-placed", cancellation));
        return !isUsed && (!write || await TryDeclareAsync(_name));

        async Task<bool> TryReplaceAsync() =>
            await TryAsync(channel => channel.ExchangeDeleteAsync(Exchange, cancellationToken: cancellation))
            && await TryDeclareAsync(_name);

        // AMQP cannot read an argument, but RabbitMQ refuses a declaration in which this one differs.
        Task<bool> TryDeclareAsync(string holder) => TryAsync(channel => channel.ExchangeDeclareAsync(
            Exchange,
            ExchangeType.Fanout,
            durable: true,
            autoDelete: false,
            new Dictionary<string, object?> { ["alternate-exchange"] = holder },
            cancellationToken: cancellation));

        async Task<bool> TryAsync(Func<IChannel, Task> request)
        {
            try
            {
                await using var channel = await broker.CreateChannelAsync(cancellationToken: cancellation);
                await request(channel);
                return true;
            }
            catch (OperationInterruptedException refused)
                when (refused.ShutdownReason?.ReplyCode is Constants.NotFound or Constants.PreconditionFailed)
            {
                return false;
            }
        }
    }
}
