using Ecom.Cli.Infrastructure;

namespace Ecom.Testing.Infrastructure;

/// <summary>A dedicated RabbitMQ broker for testing outages.</summary>
/// <remarks>
/// It keeps its address, queues and messages across <see cref="StopAsync"/> and <see cref="StartAsync"/>.
/// </remarks>
public sealed class OwnBroker
{
    private readonly InstanceDirectory _instance;
    private readonly RabbitMqServer _server;

    internal OwnBroker(string directory)
    {
        _instance = new InstanceDirectory(directory);
        _server = new RabbitMqServer(_instance, management: false);
    }

    /// <summary><c>amqp://user:password@127.0.0.1:port/ecom</c>.</summary>
    public Uri Address => _server.Address;

    /// <summary>Starts the broker and waits until it responds, which takes a few seconds.</summary>
    public async Task StartAsync()
    {
        await DebianPackages.EnsureAsync([RabbitMqServer.Name], _ => { }, default);
        if (_instance.Assigned.Count == 0)
        {
            await _server.AssignPortsAsync(default);
        }

        await _server.StartAsync(default);
    }

    /// <summary>Stops the broker; connections break, and new ones are refused.</summary>
    public Task StopAsync() => _server.StopAsync(default);

    /// <summary>Opens a TLS port until the broker stops, and returns its <c>amqps</c> address.</summary>
    public async Task<Uri> ListenWithTlsAsync(TestCertificate certificate)
    {
        var port = await _instance.Ports.AssignAsync("rabbitmq-tls", default);
        var listen = $$"""
            application:ensure_all_started(ssl),
            ok = rabbit_networking:start_ssl_listener({"127.0.0.1", {{port}} }, [
                {certfile, "{{certificate.CertificateFile}}"},
                {keyfile, "{{certificate.KeyFile}}"}], 1, 1).
            """;
        await _server.ControlAsync(["eval", listen], default);
        return new UriBuilder(Address) { Scheme = "amqps", Port = port }.Uri;
    }

    /// <summary>Keeps a quorum queue from responding, as an overloaded broker does, or lets it continue.</summary>
    public Task SuspendAsync(string queue, bool isSuspended) => _server.ControlAsync(
        ["eval", $"ok = sys:{(isSuspended ? "suspend" : "resume")}('{RabbitMqServer.VirtualHost}_{queue}')."], default);

    /// <summary>
    /// Raises or clears the memory alarm. While it is raised, the broker reads nothing from publishers.
    /// </summary>
    public Task AlarmAsync(bool isOn) =>
        _server.ControlAsync(["set_vm_memory_high_watermark", isOn ? "0" : "0.25"], default);
}
