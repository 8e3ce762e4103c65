using System.Net;
using System.Net.Sockets;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>
/// A TCP proxy. The first connection that sends certain bytes stays open, but nothing more is forwarded to the server.
/// </summary>
internal sealed class StallingProxy : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Uri _server;
    private readonly byte[] _trigger;
    private int _stalled;

    public StallingProxy(Uri server, byte[] trigger)
    {
        (_server, _trigger) = (server, trigger);
        _listener.Start();
        Address = new UriBuilder(server) { Port = ((IPEndPoint)_listener.LocalEndpoint).Port }.Uri;
        _ = AcceptAsync();
    }

    public Uri Address { get; }

    public bool HasStalled => Volatile.Read(ref _stalled) == 1;

    public void Dispose() => _listener.Dispose();

    private async Task AcceptAsync()
    {
        while (true)
        {
            _ = ServeAsync(await _listener.AcceptTcpClientAsync());
        }
    }

    private async Task ServeAsync(TcpClient accepted)
    {
        using var client = accepted;
        using var server = new TcpClient();
        await server.ConnectAsync(_server.Host, _server.Port);
        await Task.WhenAny(
            server.GetStream().CopyToAsync(client.GetStream()), ForwardAsync(client.GetStream(), server.GetStream()));
    }

    private async Task ForwardAsync(Stream client, Stream server)
    {
        var buffer = new byte[65_536];
        while (await client.ReadAsync(buffer) is > 0 and var length)
        {
            if (buffer.AsSpan(0, length).IndexOf(_trigger) >= 0 && Interlocked.Exchange(ref _stalled, 1) == 0)
            {
                await client.CopyToAsync(Stream.Null);
                return;
            }

            await server.WriteAsync(buffer.AsMemory(0, length));
        }
    }
}
