using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Fraud;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

public sealed class ServiceKeyTests(Backends backends) : IClassFixture<Backends>, IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ecom-");

    [Fact]
    public async Task Of_the_services_only_analytics_reads_payment_events()
    {
        var instance = new InstanceDirectory(_folder.FullName);
        var keys = ApiKeyFile.Ensure(instance);
        using var broker = await backends.BorrowVirtualHostAsync("fraud");
        await using var fraud = await ServiceHost.StartAsync(
            builder => builder.AddFraud(),
            app => app.MapFraud(),
            new Dictionary<string, string?>
            {
                ["Keys:Path"] = ApiKeyFile.HashedPath(instance),
                ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("fraud")).ConnectionString,
                ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
                ["ConnectionStrings:RabbitMq"] = broker.Address.ToString(),
            });

        foreach (var (client, key) in keys)
        {
            using var http = fraud.CreateClient();
            http.DefaultRequestHeaders.Add("X-Api-Key", key);
            using var response = await http.GetAsync("/v1/payment-events?order=1");
            var expected = client is "analytics-service" or "fraud-team" or "admin" ? 200 : 403;
            Assert.Equal((client, expected), (client, (int)response.StatusCode));
        }
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
