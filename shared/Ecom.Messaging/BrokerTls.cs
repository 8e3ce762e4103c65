using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Web;
using RabbitMQ.Client;

namespace Ecom;

/// <summary>
/// TLS for connections to RabbitMQ. By default RabbitMQ.Client accepts a certificate for any host name, and MassTransit
/// accepts any issuer and uses TLS only on port 5671.
/// </summary>
/// <remarks>The command-line tool also compiles this file.</remarks>
internal static class BrokerTls
{
    /// <summary>
    /// Turns TLS on for <c>amqps</c>. The certificate must name the host and come from a CA that the system trusts or,
    /// if the address has the parameter <c>cacertfile</c>, from a CA in that PEM file.
    /// </summary>
    public static SslOption CreateOptions(Uri address) => new()
    {
        Enabled = address.Scheme == "amqps",
        ServerName = address.IdnHost,
        CertificateValidationCallback = (_, certificate, chain, errors) => Verify(address, certificate, chain, errors),
    };

    /// <summary>Returns why TLS failed, or null if the connection failed for another reason.</summary>
    public static string? DescribeFailure(Exception? error) => error switch
    {
        null => null,
        AuthenticationException => error.Message,
        _ => DescribeFailure(error.InnerException),
    };

    // Returning false would leave the reason out of the error.
    private static bool Verify(Uri address, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        if (certificate is not X509Certificate2 presented || chain is null
            || errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
        {
            throw new AuthenticationException($"RabbitMQ's certificate is not valid for the host {address.Host}.");
        }

        var isTrusted = errors == SslPolicyErrors.None;
        if (HttpUtility.ParseQueryString(address.Query)["cacertfile"] is { } caFile)
        {
            TrustOnly(caFile, chain.ChainPolicy);
            isTrusted = chain.Build(presented);
        }

        return isTrusted ? true : throw new AuthenticationException(
            $"RabbitMQ's certificate is not trusted ({string.Join(", ", chain.ChainStatus.Select(one => one.Status))})."
            + " For a private CA, end the address with ?cacertfile=/path/to/ca.pem.");
    }

    private static void TrustOnly(string caFile, X509ChainPolicy policy)
    {
        try
        {
            policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
            policy.CustomTrustStore.ImportFromPemFile(caFile);
        }
        catch (Exception error)
            when (error is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            throw new AuthenticationException($"The CA certificate in cacertfile cannot be read: {error.Message}");
        }
    }
}
