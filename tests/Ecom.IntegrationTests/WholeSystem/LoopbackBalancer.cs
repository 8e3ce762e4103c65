using System.Net;
using System.Net.Sockets;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>
/// Stands in for a port of a Kubernetes Service. It passes each new connection to a ready replica, and neither retries
/// nor moves an open connection.
/// </summary>
internal sealed class LoopbackBalancer : IDisposable
{
    private readonly TcpListener _listener;

    /// <param name="port">The port to listen on.</param>
    /// <param name="findReady">Returns the ports of the ready replicas.</param>
    /// <param name="isSticky">Whether all connections go to one replica for as long as it is ready.</param>
    public LoopbackBalancer(int port, Func<int[]> findReady, bool isSticky)
    {
        _listener = new TcpListener(IPAddress.Loopback, port);
        _listener.Start();
        _ = Task.Run(async () =>
        {
            for (var (count, target) = (0, 0); ; count++)
            {
                var client = await _listener.AcceptSocketAsync();
                if (findReady() is { Length: > 0 } ready)
                {
                    target = isSticky && ready.Contains(target) ? target : ready[count % ready.Length];
                    _ = ForwardAsync(client, target);
                }
                else
                {
                    client.Dispose();
                }
            }
        });
    }

    public void Dispose() => _listener.Dispose();

    private static async Task ForwardAsync(Socket client, int port)
    {
        client.NoDelay = true;
        await using var front = new NetworkStream(client, ownsSocket: true);
        using var replica = new TcpClient { NoDelay = true };
        await replica.ConnectAsync(IPAddress.Loopback, port);
        await Task.WhenAny(front.CopyToAsync(replica.GetStream()), replica.GetStream().CopyToAsync(front));
    }
}
