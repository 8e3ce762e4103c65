using Ecom.Cli.Infrastructure;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>A network namespace that stands for one of two machines on a cable. Creating one needs root.</summary>
internal sealed class Machine(int number) : IAsyncDisposable
{
    private readonly string _name = $"ecom-test-{Guid.NewGuid():n}";

    public string Address { get; } = $"192.0.2.{number}";

    private string HardwareAddress { get; } = $"02:00:00:00:00:0{number}";

    /// <summary>Creates both machines. On the other one, 127.0.0.1 leads over the cable to this one.</summary>
    /// <remarks>A relay would respond to keep-alive probes itself, and an instance listens only on loopback.</remarks>
    public async Task ConnectAsync(Machine other)
    {
        await ExternalCommand.RunAsync("ip", ["netns", "add", _name], default);
        await ExternalCommand.RunAsync("ip", ["netns", "add", other._name], default);
        await RunScriptAsync($"""
            ip link add name cable address {HardwareAddress} type veth \
                peer name cable address {other.HardwareAddress} netns {other._name}
            """);
        foreach (var (near, far) in new[] { (this, other), (other, this) })
        {
            // With a permanent neighbour, a failed ARP request cannot reveal the loss.
            await near.RunScriptAsync($"""
                echo 1 >/proc/sys/net/ipv4/conf/cable/route_localnet
                ip address add {near.Address}/24 dev cable
                ip link set dev lo up
                ip link set dev cable up
                ip neighbour add {far.Address} lladdr {far.HardwareAddress} dev cable nud permanent
                """);
        }

        await other.RunScriptAsync($"ip address flush dev lo; ip route add 127.0.0.1 via {Address}");
    }

    /// <summary>Starts or stops dropping all packets that this machine sends. No connection is closed.</summary>
    public Task DropPacketsAsync(bool drops) =>
        RunScriptAsync(drops ? "tc qdisc add dev cable root blackhole" : "tc qdisc del dev cable root");

    /// <summary>Lists the local and the remote end of each open connection.</summary>
    public async Task<string[][]> ListConnectionsAsync() =>
    [
        .. (await RunAsync("ss", "-Htn", "state", "established")).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Replace("[::ffff:", "").Replace("]", ""))
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[2..]),
    ];

    public string[] Command(params string[] words) => ["ip", "netns", "exec", _name, .. words];

    public Task<string> RunAsync(params string[] words) => ExternalCommand.RunAsync("ip", Command(words)[1..], default);

    public async ValueTask DisposeAsync() => await ExternalCommand.TryRunAsync("ip", ["netns", "del", _name], default);

    private Task<string> RunScriptAsync(string script) => RunAsync("sh", "-ec", script);
}
