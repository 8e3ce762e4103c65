using System.Net.Sockets;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using RabbitMQ.Client;

namespace Ecom.Messaging;

/// <summary>
/// Delays MassTransit's connection attempts until a node listens. MassTransit retries a failed attempt only after
/// up to half a minute, which is too long for a broker that has just restarted.
/// </summary>
internal sealed partial class BrokerWait(IHostApplicationLifetime lifetime, ILogger<BrokerWait> logger)
{
    private static readonly TimeSpan _connectTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(250);

    // After this time the connection attempt goes ahead, because its error describes the problem better.
    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(10);

    public async Task UntilListeningAsync(BrokerAddress broker)
    {
        var nodes = broker.CreateEndpoints();
        for (var waited = TimeSpan.Zero; waited < _timeout; waited += _poll)
        {
            foreach (var node in nodes)
            {
                if (await FindFailureAsync(node) is not { } reason)
                {
                    return;
                }

                if (waited == TimeSpan.Zero)
                {
                    LogWaiting(node.HostName, node.Port, reason);
                }
            }

            await Task.Delay(_poll, lifetime.ApplicationStopping);
        }
    }

    private async Task<string?> FindFailureAsync(AmqpTcpEndpoint node)
    {
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(node.HostName, node.Port, lifetime.ApplicationStopping)
                .AsTask().WaitAsync(_connectTimeout);
            return null;
        }
        catch (Exception error) when (error is SocketException or TimeoutException)
        {
            return error.Message;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Waiting for the broker at {Host}:{Port}: {Reason}")]
    private partial void LogWaiting(string host, int port, string reason);
}
