using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.IntegrationTests.Hosting;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

public sealed class ServiceKeyTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ecom-");

    [Fact]
    public async Task Of_the_services_only_analytics_reads_payment_events()
    {
        var instance = new InstanceDirectory(_folder.FullName);
        var keys = ApiKeyFile.Ensure(instance);
        await using var fraud = await QueryParameterTests.StartAsync("fraud", keyFile: ApiKeyFile.HashedPath(instance));

        // A key that is let in learns that the request lacks a filter.
        foreach (var (client, key) in keys)
        {
            using var http = fraud.CreateClient();
            http.DefaultRequestHeaders.Add("X-Api-Key", key);
            using var response = await http.GetAsync("/v1/payment-events");
            var expected = client is "analytics-service" or "fraud-team" or "admin" ? 400 : 403;
            Assert.Equal((client, expected), (client, (int)response.StatusCode));
        }
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
