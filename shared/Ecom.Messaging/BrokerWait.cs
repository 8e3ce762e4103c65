using System.Net.Sockets;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Ecom.Messaging;

/// <summary>
/// Delays MassTransit's connection attempts until the broker listens. MassTransit retries a failed attempt only after
/// up to half a minute, which is too long for a broker that has just restarted.
/// </summary>
internal sealed partial class BrokerWait(IHostApplicationLifetime lifetime, ILogger<BrokerWait> logger)
{
    private const int PlainPort = 5672;
    private const int SecurePort = 5671;
    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(250);

    // After this time the connection attempt goes ahead, because its error describes the problem better.
    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(10);

    public async Task UntilListeningAsync(Uri broker)
    {
        var port = broker.Port > 0 ? broker.Port : broker.Scheme == "amqps" ? SecurePort : PlainPort;
        for (var waited = TimeSpan.Zero; waited < _timeout; waited += _poll)
        {
            try
            {
                using var client = new TcpClient();
                await client.ConnectAsync(broker.Host, port, lifetime.ApplicationStopping);
                return;
            }
            catch (SocketException error)
            {
                if (waited == TimeSpan.Zero)
                {
                    LogWaiting(broker.Host, port, error.Message);
                }

                await Task.Delay(_poll, lifetime.ApplicationStopping);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Waiting for the broker at {Host}:{Port}: {Reason}")]
    private partial void LogWaiting(string host, int port, string reason);
}
