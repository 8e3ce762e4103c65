using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Ecom.Hosting;
using Ecom.IntegrationTests.Hosting;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using RabbitMQ.Client.Exceptions;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

public sealed class BrokerTlsTests(Backends backends) : IClassFixture<Backends>, IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Amqps_uses_TLS_on_any_port_and_verifies_the_certificate()
    {
        var (certificate, key) = IssueCertificate("ca");
        _ = IssueCertificate("other");
        var broker = await backends.StartOwnBrokerAsync();
        var address = await broker.ListenWithTlsAsync(certificate, key);
        var trusted = new Uri($"{address}?cacertfile={_folder}/ca.pem");
        var servers = new InfrastructureAddresses
        {
            Postgres = (await backends.CreateDatabaseAsync("trial")).ConnectionString,
            Redis = await backends.CreateRedisDatabaseAsync(),
            RabbitMq = trusted.AbsoluteUri,
        };

        Uri[] untrusted =
        [
            address,
            new($"{address}?cacertfile={_folder}/other.pem"),
            new($"{address}?cacertfile={_folder}/missing.pem"),
            new UriBuilder(trusted) { Host = "localhost" }.Uri,
        ];
        foreach (var one in untrusted)
        {
            await AssertRejectedAsync(servers with { RabbitMq = one.AbsoluteUri });
        }

        await StaleState.CheckAsync(servers, default);
        await using var service = await TrialService.StartAsync(backends, trusted);
        await service.PublishAsync("secure");
        await Eventually.ReadAsync(service.ReadEffectsAsync, effects => effects is ["secure"]);
        Assert.Equal(1u, (await service.Broker.ReadQueueAsync(TrialService.Queue, default))!.Consumers);
    }

    private static async Task AssertRejectedAsync(InfrastructureAddresses servers)
    {
        using var log = new CapturedLog();
        var builder = WebApplication.CreateBuilder();
        builder.Configuration["ConnectionStrings:Postgres"] = servers.Postgres;
        builder.Configuration["ConnectionStrings:RabbitMq"] = servers.RabbitMq;
        builder.Configuration["Privacy:HashKey"] = Convert.ToBase64String(SHA256.HashData("test"u8));
        builder.AddServiceDefaults("trial");
        builder.AddPostgres(typeof(TrialService).Assembly);
        builder.AddMessaging(typeof(TrialService).Assembly).Logging.ClearProviders().AddProvider(log);
        await using var app = builder.Build();

        await Assert.ThrowsAsync<BrokerUnreachableException>(
            () => app.Services.GetRequiredService<Broker>().OpenChannelAsync(default));
        Assert.True(log.Has("certificate"));

        using var stop = new CancellationTokenSource();
        Task starting = app.Services.GetRequiredService<IBusControl>().StartAsync(stop.Token);
        await Eventually.BeTrueAsync(() => Task.FromResult(log.Has("Connection Failed", "certificate")));
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<Exception>(() => starting);

        var error = await Assert.ThrowsAsync<SetupException>(() => StaleState.CheckAsync(servers, default));
        Assert.Contains("certificate", error.Message, StringComparison.Ordinal);
    }

    // Writes the file of a new CA, and returns a certificate that it issued for 127.0.0.1.
    private (byte[] Certificate, byte[] Key) IssueCertificate(string name)
    {
        var now = TimeProvider.System.GetUtcNow();
        using var caKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", caKey, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        using var ca = request.CreateSelfSigned(now.AddDays(-2), now.AddDays(2));
        File.WriteAllText($"{_folder}/{name}.pem", ca.ExportCertificatePem());

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request = new CertificateRequest("CN=broker", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(names.Build());
        using var certificate = request.Create(ca, now.AddDays(-1), now.AddDays(1), [1]);
        return (certificate.RawData, key.ExportPkcs8PrivateKey());
    }
}
