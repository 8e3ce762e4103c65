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

    [Theory]
    [InlineData("ingestion", "POST", "/v1/batch", 200, 200)]
    [InlineData("ingestion", "POST", "/v1/connectors/{id}/webhook", 200, 200)]
    [InlineData("ingestion", "PUT", "/v1/products/{id}", 404, 200)]
    [InlineData("ingestion", "GET", "/v1/products/{id}", 404, 404)]
    [InlineData("ingestion", "GET", "/v1/log", 404, 404)]
    [InlineData("recommendation", "POST", "/v1/recommendations/export", 404, 404)]
    [InlineData("fraud", "POST", "/v1/assess", 404, 200)]
    [InlineData("fraud", "GET", "/v1/decisions/{id}", 404, 404)]
    [InlineData("console", "GET", "/v1/keys", 404, 404)]
    [InlineData("console", "GET", "/customers", 200, 200)]
    public async Task With_shop_servers_the_public_port_has_only_the_routes_of_visitors_and_of_those_servers(
        string name, string method, string route, int forVisitor, int forServer)
    {
        var port = await new PortAllocator(new Dictionary<string, int>(), $"{Guid.NewGuid()}", PortAllocator.IsFree)
            .AssignAsync("public", default);
        var (open, path) = ($"http://127.0.0.1:{port}/{name}", route.Replace("{id}", "7"));
        await using var service = await ServiceHost.StartAsync(
            builder => builder.AddServiceDefaults(name),
            app =>
            {
                app.MapServiceDefaults().MapMethods(route, [method], () => "");
                app.Urls.Add("http://127.0.0.1:0");
                app.Urls.Add($"http://127.0.0.1:{port}");
            },
            new Dictionary<string, string?>
            {
                ["Proxy:PublicPort"] = $"{port}",
                ["Proxy:PublicUrl"] = open,
                ["Proxy:Trusted"] = "127.0.0.1",
                ["Proxy:ShopServers"] = "203.0.113.0/24",
            });

        Assert.Equal(
            (forVisitor, forServer, 200),
            (await SendAsync(open + path, "198.51.100.7"), await SendAsync(open + path, "203.0.113.7"),
                await SendAsync(path, "198.51.100.7")));

        async Task<int> SendAsync(string url, string from)
        {
            using var http = service.CreateClient(Scopes.Admin);
            using var request = new HttpRequestMessage(new(method), url) { Headers = { { "X-Forwarded-For", from } } };
            using var response = await http.SendAsync(request);
            return (int)response.StatusCode;
        }
    }
}
