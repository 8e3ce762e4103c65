using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Ecom;

/// <summary>Verifies the TLS certificates of servers, and explains why one was rejected.</summary>
/// <remarks>The command compiles this file too.</remarks>
public static class ServerCertificate
{
    /// <summary>
    /// Creates a callback that accepts only a trusted certificate that names the host. It throws an
    /// <see cref="AuthenticationException"/>, because returning false would leave the reason out of the error.
    /// </summary>
    /// <param name="server">The server's name in messages, for example "Redis".</param>
    /// <param name="caFile">A PEM file with the CAs to trust, or null to trust those of the system.</param>
    public static RemoteCertificateValidationCallback CreateValidator(string server, string? caFile) =>
        (sender, certificate, chain, errors) =>
        {
            if (certificate is not X509Certificate2 presented || chain is null
                || errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
            {
                throw new AuthenticationException(
                    $"{server}'s certificate is not valid for the host {(sender as SslStream)?.TargetHostName}.");
            }

            if (caFile is null ? errors == SslPolicyErrors.None : IsIssuedBy(server, caFile, presented, chain))
            {
                return true;
            }

            var faults = chain.ChainStatus.Select(one => one.Status).ToArray();
            throw new AuthenticationException(faults.Contains(X509ChainStatusFlags.NotTimeValid)
                ? $"{server}'s certificate has expired or is not valid yet."
                : $"{server}'s certificate is not trusted ({string.Join(", ", faults)}). "
                    + "For a private CA, name its file in the connection string.");
        };

    /// <summary>Returns why TLS failed, or null if the connection failed for another reason.</summary>
    public static string? DescribeFailure(Exception? error) => error switch
    {
        null => null,
        AuthenticationException => DescribeFailure(error.InnerException) ?? error.Message,
        AggregateException nodes => nodes.InnerExceptions.Select(DescribeFailure).OfType<string>().FirstOrDefault(),
        _ => DescribeFailure(error.InnerException),
    };

    private static bool IsIssuedBy(string server, string caFile, X509Certificate2 certificate, X509Chain chain)
    {
        try
        {
            chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
            chain.ChainPolicy.CustomTrustStore.ImportFromPemFile(caFile);
        }
        catch (Exception error)
            when (error is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            throw new AuthenticationException(
                $"{server}'s certificate cannot be verified, because the CA file is missing or unreadable.", error);
        }

        return chain.Build(certificate);
    }
}
