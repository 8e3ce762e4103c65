using Ecom.Cli.Backup;
using Ecom.Cli.Commands;
using Ecom.Cli.Doctor;
using Ecom.Cli.Infrastructure;
using Ecom.Hosting;
using Ecom.Storage.Postgres;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Storage;

[Trait("Category", "System")]
public sealed class StorageTlsTests(Backends backends) : IClassFixture<Backends>
{
    private const string Untrusted = "certificate is not trusted";
    private const string WrongHost = "not valid for the host";

    [Fact]
    public async Task PostgreSQL_needs_a_trusted_certificate_for_its_host()
    {
        using TestCertificate certificate = new(), expired = new(daysLeft: -1);
        var server = await backends.StartOwnPostgresAsync();
        var plain = (await server.CreateDatabaseAsync("trial")).ConnectionString;
        var trusted = $"{plain};SSL Mode=VerifyFull;Root Certificate={certificate.CaFile}";
        await AssertFindingAsync(new() { Postgres = trusted }, FindingStatus.Error, "TLS handshake");
        await server.UseTlsAsync(certificate);
        await AssertFindingAsync(new() { Postgres = trusted }, FindingStatus.Ok, "trusted certificate");
        await AssertFindingAsync(new() { Postgres = plain }, FindingStatus.Warning, "not verified");

        (string, string)[] rejected =
        [
            ($"{plain};SSL Mode=VerifyFull", Untrusted),
            ($"{trusted};Root Certificate={expired.CaFile}", Untrusted),
            ($"{trusted};Host=localhost", WrongHost),
        ];
        foreach (var (address, reason) in rejected)
        {
            var error = await Assert.ThrowsAsync<NpgsqlException>(() => StartAsync("Postgres", address));
            Assert.Contains(reason, error.Message, StringComparison.Ordinal);
            await AssertFindingAsync(new() { Postgres = address }, FindingStatus.Error, reason);
        }

        await using var service = await StartAsync("Postgres", trusted);
        await server.UseTlsAsync(expired);
        await AssertReportedAsync(service, Untrusted);
        await AssertFindingAsync(
            new() { Postgres = $"{trusted};Root Certificate={expired.CaFile}" }, FindingStatus.Error, "has expired");
    }

    [Fact]
    public async Task Redis_needs_a_trusted_certificate_for_its_host()
    {
        using TestCertificate certificate = new(daysLeft: 3), other = new();
        var redis = await backends.StartOwnRedisAsync();
        var server = await redis.UseTlsAsync(certificate);
        var trusted = $"{server},cacertfile={certificate.CaFile}";
        await AssertFindingAsync(new() { Redis = trusted }, FindingStatus.Warning, "expires on");
        await using var running = await StartAsync("Redis", trusted);
        using var client = running.CreateClient();
        await Eventually.ReadAsync(() => client.GetAsync("/health/ready"), reply => reply.IsSuccessStatusCode);

        (string, string)[] rejected =
        [
            ($"{server},ssl=true", Untrusted),
            ($"{server},cacertfile={other.CaFile}", Untrusted),
            ($"{server},cacertfile={other.CaFile}.missing", "the CA file is missing"),
            ($"{trusted},sslHost=localhost", WrongHost),
        ];
        await Task.WhenAll(rejected.Select(async one =>
        {
            var (address, reason) = one;
            await using var service = await StartAsync("Redis", address);
            await AssertReportedAsync(service, reason);
            await AssertFindingAsync(new() { Redis = address }, FindingStatus.Error, reason);
            var error = await Assert.ThrowsAsync<SetupException>(
                () => StaleState.CheckAsync(new() { Redis = address, Postgres = "", RabbitMq = "" }, default));
            Assert.Contains(reason, error.Message, StringComparison.Ordinal);
        }));

        await redis.UseTlsAsync(other);
        await AssertReportedAsync(running, Untrusted);
    }

    private static async Task AssertReportedAsync(ServiceHost service, string reason)
    {
        using var client = service.CreateClient();
        await Eventually.ReadAsync(
            async () =>
            {
                using var response = await client.GetAsync("/health/ready");
                return await response.Content.ReadAsStringAsync();
            },
            health => health.Contains(reason, StringComparison.Ordinal));
        await service.Log.WaitAsync(reason);
    }

    private static async Task AssertFindingAsync(GivenAddresses servers, FindingStatus status, string text)
    {
        var finding = Assert.Single(await DoctorCommand.CheckAsync(servers, 1, default), one => one.Check == "tls");
        Assert.Contains(text, finding.Message, StringComparison.Ordinal);
        Assert.Equal(status, finding.Status);
    }

    private static Task<ServiceHost> StartAsync(string server, string address) => ServiceHost.StartAsync(
        builder =>
        {
            builder.AddServiceDefaults("trial");
            _ = server == "Redis"
                ? builder.AddRedis(hasFallback: true)
                : builder.AddPostgres(typeof(StorageTlsTests).Assembly);
            builder.Services.Configure<HealthCheckPublisherOptions>(
                logging => logging.Period = TimeSpan.FromSeconds(1));
        },
        app => app.MapServiceDefaults(),
        new Dictionary<string, string?> { [$"ConnectionStrings:{server}"] = address });
}
