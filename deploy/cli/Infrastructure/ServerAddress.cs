using System.Net;
using System.Net.Sockets;
using Npgsql;
using StackExchange.Redis;

namespace Ecom.Cli.Infrastructure;

/// <summary>The address of an external server, or of its first node.</summary>
/// <param name="Host">A name, an IP address, or the folder of PostgreSQL's socket.</param>
/// <param name="Port">The given port, or the server's default port.</param>
internal sealed record ServerAddress(string Host, int Port)
{
    /// <summary>Returns the addresses of the external servers, by name.</summary>
    public static SortedDictionary<string, ServerAddress> From(GivenAddresses given)
    {
        var all = new SortedDictionary<string, ServerAddress>(StringComparer.Ordinal);
        if (given.Postgres is not null && new NpgsqlConnectionStringBuilder(given.Postgres) is { Host: { } } postgres)
        {
            all[PostgresServer.Name] = Read(postgres.Host.Split(',')[0].Trim(), postgres.Port);
        }

        if (given.Redis is not null && RedisAddress.Parse(given.Redis) is { EndPoints: [_, ..] } redis)
        {
            redis.SetDefaultPorts();
            all[RedisServer.Name] = Read(EndPointCollection.ToString(redis.EndPoints[0]), 0);
        }

        if (given.RabbitMq is not null)
        {
            var broker = BrokerAddress.Parse(given.RabbitMq).CreateEndpoints()[0];
            all[RabbitMqServer.Name] = new ServerAddress(broker.HostName, broker.Port);
        }

        return all;
    }

    /// <summary>Opens a connection and closes it.</summary>
    /// <exception cref="SocketException">Nothing listens there.</exception>
    public async Task ConnectAsync(CancellationToken cancellation)
    {
        var isFolder = Host.StartsWith('/');
        using var socket = isFolder
            ? new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified)
            : new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(
            isFolder ? new UnixDomainSocketEndPoint($"{Host}/.s.PGSQL.{Port}") : new DnsEndPoint(Host, Port),
            cancellation);
    }

    /// <summary>Parses <c>host</c> or <c>host:port</c>.</summary>
    public static ServerAddress Read(string text, int defaultPort) =>
        !text.StartsWith('/') && Uri.TryCreate($"tcp://{text}", UriKind.Absolute, out var address)
            ? new ServerAddress(address.IdnHost, address.Port > 0 ? address.Port : defaultPort)
            : new ServerAddress(text, defaultPort);
}
