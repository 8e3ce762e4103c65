using System.Text.RegularExpressions;
using System.Web;
using RabbitMQ.Client;

namespace Ecom;

/// <summary>A RabbitMQ connection string: one URL for each node of a cluster, separated by commas.</summary>
/// <remarks>The command compiles this file too.</remarks>
internal sealed partial class BrokerAddress
{
    /// <summary>
    /// The broker closes a silent connection after two to three of these periods, and the client after three to four.
    /// </summary>
    public static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(12);

    private BrokerAddress(Uri[] nodes) => Nodes = nodes;

    /// <summary>The URL of each node. All have the same scheme, user and virtual host.</summary>
    public IReadOnlyList<Uri> Nodes { get; }

    public string VirtualHost => CreateFactory().VirtualHost;

    /// <summary>The user that can only consume fraud alerts. Shops that share a broker get different users.</summary>
    public string AlertUser => $"{(VirtualHost == "/" ? "default" : UnsafeInName().Replace(VirtualHost, "_"))}-alerts";

    /// <exception cref="FormatException">The text is invalid. The message does not repeat it.</exception>
    public static BrokerAddress Parse(string text)
    {
        var nodes = Separator().Split(text.Trim()).Select(ParseNode).ToArray();
        return nodes.DistinctBy(node => (node.Scheme, node.UserInfo, node.AbsolutePath)).Count() == 1
            ? new BrokerAddress(nodes)
            : throw new FormatException("All RabbitMQ URLs need the same scheme, user, password and virtual host.");
    }

    /// <summary>Creates a factory that tries the nodes in random order. Its connections do not reconnect.</summary>
    public ConnectionFactory CreateFactory() => new()
    {
        Uri = Nodes[0],
        EndpointResolverFactory = _ => new DefaultEndpointResolver(CreateEndpoints()),
        AutomaticRecoveryEnabled = false,
        RequestedHeartbeat = Heartbeat,
    };

    /// <summary>
    /// Creates an endpoint for each node. With <c>amqps</c>, the certificate must name the host and come from a CA that
    /// the system trusts or, if a URL has the parameter <c>cacertfile</c>, from a CA in that PEM file.
    /// </summary>
    /// <remarks>
    /// By default RabbitMQ.Client accepts a certificate for any host name, and MassTransit accepts any issuer and uses
    /// TLS only on port 5671.
    /// </remarks>
    public AmqpTcpEndpoint[] CreateEndpoints() =>
    [
        .. Nodes.Select(node => new AmqpTcpEndpoint(node.IdnHost, node.Port, new SslOption
        {
            Enabled = node.Scheme == "amqps",
            ServerName = node.IdnHost,
            CertificateValidationCallback = ServerCertificate.CreateValidator("RabbitMQ", FindCaFile(node)),
        })),
    ];

    private string? FindCaFile(Uri node) => Nodes.Prepend(node)
        .Select(one => HttpUtility.ParseQueryString(one.Query)["cacertfile"]).OfType<string>().FirstOrDefault();

    private static Uri ParseNode(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var node)
        && node is { Scheme: "amqp" or "amqps", Host.Length: > 0, Segments.Length: <= 2 }
        && node.UserInfo.Split(':').Length <= 2
            ? node
            : throw new FormatException(
                "A RabbitMQ URL has the form amqp://user:password@host:5672/vhost, with special characters "
                + "percent-encoded. Separate the URLs of a cluster with commas.");

    [GeneratedRegex("[^A-Za-z0-9.-]")]
    private static partial Regex UnsafeInName();

    // A password can contain a comma too.
    [GeneratedRegex(@"\s*,\s*(?=\w+://)")]
    private static partial Regex Separator();
}
