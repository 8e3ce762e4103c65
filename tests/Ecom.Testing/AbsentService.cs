using System.Net;
using System.Net.Sockets;

namespace Ecom.Testing;

/// <summary>
/// Simulates an unavailable service. The test run binds a port without listening, so that nothing else can use it.
/// </summary>
public static class AbsentService
{
    private static readonly Socket _port = TakePort();

    /// <summary>Gets an address that refuses connections immediately.</summary>
    public static string Address { get; } = $"http://{_port.LocalEndPoint}";

    private static Socket TakePort()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }
}
