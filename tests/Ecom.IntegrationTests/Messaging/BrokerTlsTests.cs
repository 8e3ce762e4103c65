using System.Security.Cryptography;
using Ecom.Cli.Backup;
using Ecom.Cli.Commands;
using Ecom.Cli.Doctor;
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
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using RabbitMQ.Client.Exceptions;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

public sealed class BrokerTlsTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task Amqps_uses_TLS_on_any_port_and_verifies_the_certificate()
    {
        using TestCertificate certificate = new(), other = new();
        var broker = await backends.StartOwnBrokerAsync();
        var address = await broker.ListenWithTlsAsync(certificate);
        var trusted = new Uri($"{address}?cacertfile={certificate.CaFile}");
        var servers = new InfrastructureAddresses
        {
            Postgres = (await backends.CreateDatabaseAsync("trial")).ConnectionString,
            Redis = await backends.CreateRedisDatabaseAsync(),
            RabbitMq = trusted.AbsoluteUri,
        };

        Uri[] untrusted =
        [
            address,
            new($"{address}?cacertfile={other.CaFile}"),
            new($"{address}?cacertfile={other.CaFile}.missing"),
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
        var health = await app.Services.GetRequiredService<HealthCheckService>()
            .CheckHealthAsync(check => check.Name == "queues");
        Assert.StartsWith("RabbitMQ's certificate", health.Entries["queues"].Description, StringComparison.Ordinal);
        var findings = await DoctorCommand.CheckAsync(new GivenAddresses { RabbitMq = servers.RabbitMq }, 1, default);
        Assert.Contains(findings, finding => finding is { Check: "tls", Status: FindingStatus.Error });

        using var stop = new CancellationTokenSource();
        Task starting = app.Services.GetRequiredService<IBusControl>().StartAsync(stop.Token);
        await Eventually.BeTrueAsync(() => Task.FromResult(log.Has("Connection Failed", "certificate")));
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<Exception>(() => starting);

        var error = await Assert.ThrowsAsync<SetupException>(() => StaleState.CheckAsync(servers, default));
        Assert.Contains("certificate", error.Message, StringComparison.Ordinal);
    }
}
