using Ecom.Cli.Infrastructure;
using Ecom.Hosting;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Hosting;

public sealed class PublicPortTests
{
    [Fact]
    public async Task Metrics_and_health_details_need_a_key_only_on_the_public_port()
    {
        var port = await new PortAllocator(new Dictionary<string, int>(), $"{Guid.NewGuid()}", PortAllocator.IsFree)
            .AssignAsync("public", default);
        var open = $"http://127.0.0.1:{port}";
        await using var service = await ServiceHost.StartAsync(
            builder => builder.AddServiceDefaults("fraud"),
            app =>
            {
                app.MapServiceDefaults();
                app.Urls.Add("http://127.0.0.1:0");
                app.Urls.Add(open);
            },
            new Dictionary<string, string?>
            {
                ["Proxy:PublicPort"] = $"{port}",
                ["Proxy:PublicUrl"] = $"{open}/fraud",
            });

        Assert.Equal(200, await GetStatusAsync($"{open}/health/live"));
        foreach (var path in new[] { "/metrics", "/fraud/METRICS/", "/health/ready" })
        {
            Assert.Equal(200, await GetStatusAsync(path));
            Assert.Equal(403, await GetStatusAsync(open + path));
            Assert.Equal(403, await GetStatusAsync(open + path, Scopes.Ingest));
            Assert.Equal(200, await GetStatusAsync(open + path, Scopes.System));
        }

        async Task<int> GetStatusAsync(string url, string? scope = null)
        {
            using var http = service.CreateClient(scope);
            using var response = await http.GetAsync(url);
            return (int)response.StatusCode;
        }
    }
}
