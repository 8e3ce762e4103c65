using System.Diagnostics;
using Ecom.Cli.Infrastructure;
using Xunit;

namespace Ecom.Testing.Infrastructure;

/// <summary>A dedicated cluster of three RabbitMQ 4 nodes on loopback, for system tests.</summary>
public sealed class OwnBrokerCluster
{
    private const string Name = RabbitMqServer.Name;

    private readonly InstanceDirectory[] _nodes;
    private readonly string _programs;

    internal OwnBrokerCluster(Func<string> createFolder, string programs) =>
        (_nodes, _programs) = ([new(createFolder()), new(createFolder()), new(createFolder())], programs);

    /// <summary>The URLs of the nodes, separated by commas.</summary>
    public string Address => string.Join(',', _nodes.Select(node => GetServer(node).Address));

    // The nodes find each other through one port mapper.
    private string MapperPort => $"{_nodes[0].Ports.Get(RabbitMqServer.PortMapper)}";

    /// <summary>Kills a node (−9). Its files stay.</summary>
    /// <param name="node">0, 1 or 2.</param>
    public Task KillAsync(int node) =>
        _nodes[node].Processes.StopAsync(Name, InstanceProcesses.Kill, TimeSpan.FromSeconds(20), default);

    /// <summary>Starts a node and waits until it accepts connections.</summary>
    public Task StartAsync(int node)
    {
        Launch(_nodes[node], Name, Path.Combine(_programs, "rabbitmq-server"));
        return ServerStart.WaitAsync(_nodes[node], Name, GetServer(_nodes[node]).IsReadyAsync, default);
    }

    /// <summary>Runs <c>rabbitmqctl</c> against a node and returns its output.</summary>
    public async Task<string> ControlAsync(int node, params string[] arguments)
    {
        var start = new ProcessStartInfo(Path.Combine(_programs, "rabbitmqctl"), arguments);
        foreach (var (name, value) in GetVariables(_nodes[node]))
        {
            start.Environment[name] = value;
        }

        var result = await ExternalCommand.TryRunAsync(start, _ => { }, default);
        Assert.True(result.ExitCode == 0, result.Output);
        return result.Output;
    }

    // Each node joins the earlier ones before it accepts connections.
    internal async Task StartAsync()
    {
        var secret = _nodes[0].Secret(Name);
        foreach (var (index, node) in _nodes.Index())
        {
            await GetServer(node).AssignPortsAsync(default);
            var peers = _nodes[..(index + 1)].Select((peer, number) =>
                $"cluster_formation.classic_config.nodes.{number + 1} = {GetVariables(peer)["RABBITMQ_NODENAME"]}");
            node.SetSecret(Name, secret);
            node.WritePrivate(".erlang.cookie", secret);
            node.WritePrivate("enabled_plugins", "[].\n");
            node.WritePrivate("rabbitmq.conf", $"""
                listeners.tcp.1 = 127.0.0.1:{node.Ports.Get(Name)}
                default_user = {RabbitMqServer.User}
                default_pass = {secret}
                default_vhost = {RabbitMqServer.VirtualHost}
                log.console = true
                log.console.level = warning
                log.file = false
                {string.Join('\n', peers)}
                {DeploymentFiles.ReadText("rabbitmq.conf")}

                """);
            if (index == 0)
            {
                Launch(node, RabbitMqServer.PortMapper, Path.Combine(_programs, "epmd"));
            }

            await StartAsync(index);
        }
    }

    private static RabbitMqServer GetServer(InstanceDirectory node) => new(node, management: false);

    private void Launch(InstanceDirectory node, string name, string program) => node.Processes.Start(new DetachedStart
    {
        Name = name,
        Command = [program],
        LogPath = node.GetLogPath(name),
        WorkingDirectory = node.Root,
        Environment = GetVariables(node),
    });

    private Dictionary<string, string> GetVariables(InstanceDirectory node) => new(GetServer(node).Variables(node.Root))
    {
        ["ERL_EPMD_PORT"] = MapperPort,
        ["PATH"] = $"{_programs}:{Environment.GetEnvironmentVariable("PATH")}",
        ["LANG"] = "C.UTF-8",
        ["RABBITMQ_CTL_ERL_ARGS"] = "+S 1 +sbwt none -kernel inet_dist_use_interface {127,0,0,1}",
    };
}
