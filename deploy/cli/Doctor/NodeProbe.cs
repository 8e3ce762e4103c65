using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Doctor;

/// <summary>Checks that a node is reachable and inspects its certificate, without sending credentials.</summary>
internal sealed class NodeProbe(ServerReport report, ServerAddress node)
{
    private const int MinDaysLeft = 14;
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(20);

    /// <summary>Verifies the certificate as the services do; null if they do not verify it.</summary>
    public required RemoteCertificateValidationCallback? Validator { get; init; }

    /// <summary>The host that the certificate must name, if it differs from the address.</summary>
    public string? CertificateHost { get; init; }

    /// <summary>The setting that turns verified TLS on.</summary>
    public required string TlsSetting { get; init; }

    /// <summary>The setting that names a CA file.</summary>
    public required string CaSetting { get; init; }

    /// <summary>For a protocol that starts in plain text, asks for TLS and returns whether it got it.</summary>
    public Func<Stream, CancellationToken, Task<bool>>? StartTls { get; init; }

    private string Name => $"{node.Host}:{node.Port}";

    /// <summary>Returns whether it makes sense to sign in.</summary>
    public async Task<bool> RunAsync(CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(_timeout);
        using var client = new TcpClient();
        var isReachable = false;
        try
        {
            await client.ConnectAsync(node.Host, node.Port, limit.Token);
            isReachable = true;
            await InspectAsync(client, limit.Token);
            return true;
        }
        catch (AuthenticationException error) when (ServerCertificate.DescribeFailure(error) is { } reason
            && reason.Contains("certificate", StringComparison.Ordinal))
        {
            report.Fail(
                "tls",
                $"{Name}: {reason}",
                "Use a host name that the certificate lists, renew it if it has expired, and for a private CA add "
                + $"{CaSetting} to {report.Variable}.");
        }
        catch (Exception error) when (!cancellation.IsCancellationRequested
            && error is SocketException or IOException or AuthenticationException or OperationCanceledException)
        {
            if (isReachable)
            {
                report.Fail(
                    "tls",
                    $"{Name} does not complete a TLS handshake.",
                    $"Turn TLS on in the server, and check that {report.Variable} has the right port.");
            }
            else
            {
                report.Fail(
                    "connection",
                    $"{Name} cannot be reached: {(error as SocketException)?.Message ?? "timed out"}.",
                    $"Start the server, and check the firewall and the host and port in {report.Variable}.");
            }
        }

        return false;
    }

    private async Task InspectAsync(TcpClient client, CancellationToken cancellation)
    {
        var usesTls = StartTls is null ? Validator is not null : await StartTls(client.GetStream(), cancellation);
        if (Validator is null)
        {
            var isLocal = client.Client.RemoteEndPoint is IPEndPoint peer && IPAddress.IsLoopback(peer.Address);
            report.Recommend(
                isLocal && !usesTls,
                "tls",
                usesTls ? $"{Name} uses TLS, but its identity is not verified."
                    : isLocal ? $"{Name} is on this machine and needs no TLS."
                    : $"{Name} is used without TLS.",
                $"Unless the network is private, use {TlsSetting} in {report.Variable}.");
            return;
        }

        if (!usesTls)
        {
            throw new IOException("The server declined TLS.");
        }

        await using var tls = new SslStream(client.GetStream(), leaveInnerStreamOpen: true, Validator);
        await tls.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions { TargetHost = CertificateHost ?? node.Host }, cancellation);
        var expiry = ((X509Certificate2)tls.RemoteCertificate!).NotAfter.ToUniversalTime();
        report.Recommend(
            expiry > TimeProvider.System.GetUtcNow().UtcDateTime.AddDays(MinDaysLeft),
            "tls",
            $"{Name} has a trusted certificate that expires on {expiry:yyyy-MM-dd}.",
            "Renew the certificate. The services cannot connect after it expires.");
    }
}
