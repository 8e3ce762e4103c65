using System.Text;
using Ecom.Cli.Infrastructure;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace Ecom.Cli.Doctor;

/// <summary>Checks each RabbitMQ node. It sends a message through a test queue, which it then deletes.</summary>
internal sealed class RabbitMqDoctor(ServerReport report)
{
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(30);

    private readonly string _queue = $"ecom-doctor-{Guid.NewGuid():n}";

    public async Task RunAsync(string connectionString, CancellationToken cancellation)
    {
        var address = BrokerAddress.Parse(connectionString);
        var nodes = new List<ConnectionFactory>();
        foreach (var node in address.CreateEndpoints())
        {
            var factory = address.CreateFactory();
            factory.EndpointResolverFactory = _ => new DefaultEndpointResolver([node]);
            var probe = new NodeProbe(report, new ServerAddress(node.HostName, node.Port))
            {
                Validator = node.Ssl.Enabled ? node.Ssl.CertificateValidationCallback : null,
                TlsSetting = "amqps://",
                CaSetting = "?cacertfile=/path/to/ca.pem",
            };
            if (await probe.RunAsync(cancellation)
                && await SignInAsync(factory, $"{node.HostName}:{node.Port}", cancellation))
            {
                nodes.Add(factory);
            }
        }

        if (nodes.Count > 0 && await CheckRightsAsync(nodes, cancellation))
        {
            report.Recommend(
                nodes.Count > 2 || address.Nodes.Count == 1,
                "replication",
                $"Nodes that deliver messages: {nodes.Count}.",
                $"Run three nodes, and list them in {report.Variable}. A queue needs a majority of its nodes.");
        }
    }

    private async Task<bool> SignInAsync(ConnectionFactory factory, string name, CancellationToken cancellation)
    {
        try
        {
            await using var connection = await factory.CreateConnectionAsync(cancellation);
            if (connection.ServerProperties?["version"] is byte[] text
                && Version.TryParse(Encoding.UTF8.GetString(text).Split('-', '+')[0], out var version))
            {
                report.RequireVersion(name, version, new Version(3, 10));
            }

            return true;
        }
        catch (BrokerUnreachableException error)
        {
            var reason = error.InnerException switch
            {
                AuthenticationFailureException => "the user or password is wrong",
                OperationInterruptedException { ShutdownReason: { } closed } => closed.ReplyText,
                _ => "it does not respond with AMQP",
            };
            report.Fail(
                "sign-in",
                $"{name} rejects the connection: {reason}.",
                $"Check the scheme, user, password, port and virtual host in {report.Variable}, and the user's "
                + "permissions.");
            return false;
        }
    }

    private async Task<bool> CheckRightsAsync(List<ConnectionFactory> nodes, CancellationToken cancellation)
    {
        try
        {
            await SendThroughQueueAsync(nodes, cancellation);
            report.Pass("rights", "The user can declare a quorum queue, publish and consume.");
            return true;
        }
        catch (OperationInterruptedException error) when (error.ShutdownReason?.ReplyCode == Constants.AccessRefused)
        {
            report.Fail(
                "rights",
                $"{error.ShutdownReason.ReplyText}.",
                $"Run: rabbitmqctl set_permissions -p {nodes[0].VirtualHost} {nodes[0].UserName} '.*' '.*' '.*'");
        }
        catch (PublishException error) when (error.IsReturn)
        {
            report.Fail(
                "replication",
                "The nodes do not share their queues.",
                $"Join them into one cluster, or remove the others from {report.Variable}.");
        }
        catch (Exception error) when (!cancellation.IsCancellationRequested
            && error is RabbitMQClientException or IOException or OperationCanceledException)
        {
            report.Fail(
                "delivery",
                "RabbitMQ does not deliver a message through a quorum queue.",
                "Run rabbitmq-diagnostics cluster_status, and look for stopped nodes and memory or disk alarms.");
        }

        return false;
    }

    private async Task SendThroughQueueAsync(List<ConnectionFactory> nodes, CancellationToken cancellation)
    {
        // The queue expires in case this process is killed.
        var arguments = new Dictionary<string, object?> { ["x-queue-type"] = "quorum", ["x-expires"] = 300_000 };
        await using var connection = await nodes[0].CreateConnectionAsync(cancellation);
        await using var owner = await connection.CreateChannelAsync(cancellationToken: cancellation);
        await owner.QueueDeclareAsync(
            _queue, durable: true, exclusive: false, autoDelete: false, arguments, cancellationToken: cancellation);
        try
        {
            foreach (var node in nodes)
            {
                // This needs its own connection, because an alarm blocks one that publishes.
                await using var publisher = await node.CreateConnectionAsync(cancellation);
                var options = new CreateChannelOptions(
                    publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true);
                await using var channel = await publisher.CreateChannelAsync(options, cancellation);
                using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
                limit.CancelAfter(_timeout);
                await channel.BasicPublishAsync("", _queue, mandatory: true, "test"u8.ToArray(), limit.Token);
                await channel.BasicGetAsync(_queue, autoAck: true, limit.Token);
            }
        }
        finally
        {
            await owner.QueueDeleteAsync(
                _queue, ifUnused: false, ifEmpty: false, cancellationToken: CancellationToken.None);
        }
    }
}
