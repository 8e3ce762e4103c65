using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;

namespace Ecom.Cli.Infrastructure;

/// <summary>Assigns a port to each name and keeps the assignment while the port is free.</summary>
/// <param name="assigned">The earlier assignments by name, which this class updates.</param>
/// <param name="seed">
/// Determines where the search starts, so that two checkouts do not compete for the same ports.
/// </param>
/// <param name="isFree">Returns whether a port is unused.</param>
internal sealed class PortAllocator(IDictionary<string, int> assigned, string seed, Func<int, bool> isFree)
{
    // Below the kernel's ephemeral port range.
    private const int First = 20_000;
    private const int Last = 32_000;
    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(50);

    /// <summary>How long to wait for an assigned port to become free before assigning another one.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Returns the port of a name. Call it before the process starts, not while it is running. It waits for a port that
    /// an exited process still holds, because other processes expect the name on that port.
    /// </summary>
    public async Task<int> AssignAsync(string name, CancellationToken cancellation)
    {
        if (assigned.TryGetValue(name, out var known))
        {
            for (var waited = TimeSpan.Zero; waited <= Timeout; waited += _poll)
            {
                if (isFree(known))
                {
                    return known;
                }

                await Task.Delay(_poll, cancellation);
            }
        }

        return Reassign(name);
    }

    private int Reassign(string name)
    {
        var start = First + (SeedNumber() % (Last - First));
        for (var offset = 0; offset < Last - First; offset++)
        {
            var port = First + ((start - First + offset) % (Last - First));
            if (!assigned.Values.Contains(port) && isFree(port))
            {
                assigned[name] = port;
                return port;
            }
        }

        throw new SetupException($"No free port between {First} and {Last} on 127.0.0.1.");
    }

    /// <exception cref="SetupException">No port has been assigned to the name.</exception>
    public int Get(string name) =>
        assigned.TryGetValue(name, out var port) ? port : throw new SetupException($"No port of {name} is known.");

    public static bool IsFree(int port)
    {
        try
        {
            using var probe = new TcpListener(IPAddress.Loopback, port);
            probe.Start();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private int SeedNumber() =>
        BitConverter.ToUInt16(SHA256.HashData(Encoding.UTF8.GetBytes(seed)));
}
