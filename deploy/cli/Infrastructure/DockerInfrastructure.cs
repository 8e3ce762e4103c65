using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Ecom.Cli.Infrastructure;

/// <summary>Runs the three servers as Docker containers, with their data in volumes.</summary>
/// <remarks>A stopped container is recreated, so that its port can change. Its volume is kept.</remarks>
internal sealed class DockerInfrastructure(InstanceDirectory instance)
{
    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(300);

    private readonly PostgresServer _postgres = new(instance, durable: true);
    private readonly RedisServer _redis = new(instance, durable: true);
    private readonly RabbitMqServer _rabbitMq = new(instance, management: false);

    public static async Task<bool> IsAvailableAsync(CancellationToken cancellation) =>
        File.Exists("/usr/bin/docker") || File.Exists("/usr/local/bin/docker")
            ? (await ExternalCommand.TryRunAsync("docker", ["version"], cancellation)).ExitCode == 0
            : false;

    /// <exception cref="SetupException">Docker is unavailable, or a container does not start.</exception>
    public async Task<InfrastructureAddresses> StartAsync(
        GivenAddresses given, Action<string> report, CancellationToken cancellation)
    {
        if (!await IsAvailableAsync(cancellation))
        {
            throw new SetupException("Docker is not available. Start it, or omit --docker: "
                + "then the servers come from the distribution's packages.");
        }

        var wanted = Containers().Where(container => given.Absent.Contains(container.Server)).ToArray();
        foreach (var container in wanted)
        {
            await StartAsync(container, cancellation);
        }

        instance.SaveState();
        await Task.WhenAll(wanted.Select(container => WaitAsync(container, report, cancellation)));
        return new InfrastructureAddresses
        {
            Postgres = given.Postgres ?? _postgres.ConnectionString,
            Redis = given.Redis ?? _redis.Configuration,
            RabbitMq = given.RabbitMq ?? _rabbitMq.Address.AbsoluteUri,
        };
    }

    /// <summary>
    /// Removes the containers, and with <paramref name="purge"/> their data. Does nothing if Docker is unavailable.
    /// </summary>
    public async Task StopAsync(bool purge, CancellationToken cancellation)
    {
        if (!await IsAvailableAsync(cancellation))
        {
            return;
        }

        var names = Containers().Select(container => GetName(container.Server)).ToArray();
        foreach (var name in names)
        {
            // Stop the container first, so that it has time to write its data.
            _ = await ExternalCommand.TryRunAsync("docker", ["stop", name], cancellation);
            _ = await ExternalCommand.TryRunAsync("docker", ["rm", "-f", name], cancellation);
        }

        if (purge)
        {
            _ = await ExternalCommand.TryRunAsync("docker", ["volume", "rm", "-f", .. names], cancellation);
        }
    }

    /// <summary>Returns whether the container of a server is running.</summary>
    public async Task<bool> HasAsync(string server, CancellationToken cancellation) =>
        await IsAvailableAsync(cancellation) && await IsRunningAsync(GetName(server), cancellation);

    private IEnumerable<ServerContainer> Containers() =>
    [
        ServerContainer.Create(instance, _postgres),
        ServerContainer.Create(instance, _redis),
        ServerContainer.Create(instance, _rabbitMq),
    ];

    private async Task StartAsync(ServerContainer container, CancellationToken cancellation)
    {
        var name = GetName(container.Server);
        if (await IsRunningAsync(name, cancellation))
        {
            return;
        }

        _ = await ExternalCommand.TryRunAsync("docker", ["rm", "-f", name], cancellation);
        var port = await instance.Ports.AssignAsync(container.Server, cancellation);
        var start = new ProcessStartInfo("docker",
        [
            // RabbitMQ keeps its data below its host's name. The log driver "local" rotates; the default does not.
            "run", "--detach", "--name", name, "--hostname", container.Server, "--log-driver", "local",
            "--restart", "unless-stopped",
            "--volume", $"{name}:{container.DataPath}", "--publish", $"127.0.0.1:{port}:{container.Port}",
            .. container.Environment.Keys.SelectMany(key => new[] { "--env", key }),
            await ChooseImageAsync(container, name, cancellation), .. container.Arguments,
        ]);
        foreach (var (key, value) in container.Environment)
        {
            start.Environment[key] = value;
        }

        var result = await ExternalCommand.TryRunAsync(start, _ => { }, cancellation);
        if (result.ExitCode != 0)
        {
            throw new SetupException(
                $"The container {name} does not start:\n{ExternalCommand.Tail(result.Output)}");
        }
    }

    // Creating a volume that exists leaves its labels as they are.
    private static async Task<string> ChooseImageAsync(
        ServerContainer container, string volume, CancellationToken cancellation)
    {
        if (container.EarlierImage is null)
        {
            return container.Image;
        }

        await ExternalCommand.RunAsync(
            "docker", ["volume", "create", "--label", $"ecom.image={container.Image}", volume], cancellation);
        var labels = await ExternalCommand.RunAsync(
            "docker", ["volume", "inspect", "--format", "{{json .Labels}}", volume], cancellation);
        return (string?)JsonNode.Parse(labels)?["ecom.image"] ?? container.EarlierImage;
    }

    private async Task WaitAsync(ServerContainer container, Action<string> report, CancellationToken cancellation)
    {
        var name = GetName(container.Server);
        for (var waited = TimeSpan.Zero; !await container.IsReady(cancellation); waited += _poll)
        {
            if (waited > _timeout || !await IsRunningAsync(name, cancellation))
            {
                var log = await ExternalCommand.TryRunAsync("docker", ["logs", "--tail", "15", name], cancellation);
                throw new SetupException($"{name} does not respond. Its last lines:\n{log.Output}");
            }

            await Task.Delay(_poll, cancellation);
        }

        report($"{container.Server} is ready on port {instance.Ports.Get(container.Server)} (container {name})");
    }

    private static async Task<bool> IsRunningAsync(string name, CancellationToken cancellation)
    {
        var state = await ExternalCommand.TryRunAsync(
            "docker", ["inspect", "--format", "{{.State.Running}}", name], cancellation);
        return state.ExitCode == 0 && state.Output.Trim() == "true";
    }

    private string GetName(string server) => $"ecom-{instance.Hash}-{server}";
}
