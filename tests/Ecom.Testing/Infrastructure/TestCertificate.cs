using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Ecom.Testing.Infrastructure;

/// <summary>A certificate for 127.0.0.1 from a new CA, with PEM files that the servers' users can read.</summary>
public sealed class TestCertificate : IDisposable
{
    private readonly string _folder =
        Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), $"ecom-tls-{Guid.NewGuid():n}")).FullName;

    /// <summary>Issues the certificate.</summary>
    /// <param name="daysLeft">The days until it expires, from -1 to 100.</param>
    public TestCertificate(int daysLeft = 100)
    {
        var now = TimeProvider.System.GetUtcNow();
        using var caKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={Path.GetFileName(_folder)}", caKey, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        using var ca = request.CreateSelfSigned(now.AddDays(-3), now.AddDays(101));

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request = new CertificateRequest("CN=server", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(names.Build());
        using var certificate = request.Create(ca, now.AddDays(-2), now.AddDays(daysLeft), [1]);
        File.WriteAllText(CaFile, ca.ExportCertificatePem());
        File.WriteAllText(CertificateFile, certificate.ExportCertificatePem());
        File.WriteAllText(KeyFile, key.ExportPkcs8PrivateKeyPem());
    }

    /// <summary>The CA's certificate.</summary>
    public string CaFile => Path.Combine(_folder, "ca.pem");

    /// <summary>The server's certificate.</summary>
    public string CertificateFile => Path.Combine(_folder, "server.pem");

    /// <summary>The server's private key.</summary>
    public string KeyFile => Path.Combine(_folder, "server.key");

    /// <summary>Deletes the files.</summary>
    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
