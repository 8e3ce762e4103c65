using System.Net;
using System.Text.Json.Nodes;
using Ecom.Hosting;
using Ecom.Hosting.Keys;
using Ecom.Ingestion.Events;
using Ecom.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;
using Xunit;

namespace Ecom.IntegrationTests.Hosting;

/// <summary>A service behind proxies. The test's client on loopback is the nearest one.</summary>
public sealed class ProxyTests
{
    private const string Settings = "/v1/projects/test-collect/settings";

    [Theory]
    [InlineData("", false, "127.0.0.1 http://inner")]
    [InlineData("192.0.2.0/24", false, "127.0.0.1 http://inner")]
    [InlineData("192.0.2.0/24", true, "127.0.0.1 http://inner")]
    [InlineData("", true, "192.0.2.7 https://inner")]
    [InlineData("127.0.0.1", false, "192.0.2.7 https://shop.example/in")]
    [InlineData("127.0.0.1, 192.0.2.0/24,2001:db8::/32,", true, "203.0.113.5 https://shop.example/in")]
    public async Task Forwarded_headers_count_only_from_trusted_proxies(string trusted, bool enabled, string expected)
    {
        await using var service = await StartAsync(
            ("Proxy:Trusted", trusted), ("ForwardedHeaders_Enabled", $"{enabled}"));
        using var http = service.CreateClient(Scopes.View);
        http.DefaultRequestHeaders.Host = "inner";
        http.DefaultRequestHeaders.Add("X-Forwarded-For", "198.51.100.1, 203.0.113.5, 2001:db8::1, 192.0.2.7");
        http.DefaultRequestHeaders.Add("X-Forwarded-Proto", "https");
        http.DefaultRequestHeaders.Add("X-Forwarded-Host", "shop.example");
        http.DefaultRequestHeaders.Add("X-Forwarded-Prefix", "/in");

        Assert.Equal(expected, await http.GetStringAsync("/v1/caller"));
    }

    [Theory]
    [InlineData("", "203.0.113.5", 10, "127.0.0.1")]
    [InlineData("127.0.0.1", "203.0.113.5, 172.18.0.1", 10, "172.18.0.1")]
    [InlineData("", "203.0.113.5", 9, null)]
    [InlineData("127.0.0.1", "192.168.0.7", 10, null)]
    [InlineData("127.0.0.1", "unknown", 10, null)]
    [InlineData("127.0.0.1", "10.0.0.1, 203.0.113.5", 10, null)]
    public async Task Health_names_an_untrusted_proxy_and_stays_ready(
        string trusted, string forwarded, int requests, string? named)
    {
        await using var service = await StartAsync(("Proxy:Trusted", trusted));
        using var proxy = service.CreateClient(Scopes.View);
        proxy.DefaultRequestHeaders.Add("X-Forwarded-For", forwarded);
        await Task.WhenAll(Enumerable.Range(0, requests).Select(_ => proxy.GetStringAsync("/v1/caller")));

        using var http = service.CreateClient(Scopes.View);
        var health = await http.GetFromJsonAsync<JsonNode>("/health/ready");

        var check = health!["checks"]!.AsArray().Single(one => (string?)one!["name"] == "proxy")!;
        Assert.Equal("ready", (string?)health["status"]);
        Assert.Equal(named is null ? "Healthy" : "Degraded", (string?)check["status"]);
        Assert.Equal(named, ((string?)check["description"])?.Split()[2]);
    }

    [Fact]
    public async Task Behind_two_proxies_each_visitor_has_their_own_limit()
    {
        await using var service = await StartAsync(
            ("Proxy:Trusted", "127.0.0.1,192.0.2.7"), ("Keys:DefaultVisitorRequestsPerSecond", "1"));
        using var http = service.CreateClient(Scopes.Collect);

        for (var visitor = 1; visitor <= 100; visitor++)
        {
            Assert.Equal(HttpStatusCode.OK, await VisitAsync(visitor));
        }

        await Eventually.ReadAsync(() => VisitAsync(1), status => status == HttpStatusCode.TooManyRequests);

        async Task<HttpStatusCode> VisitAsync(int visitor)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, Settings);
            request.Headers.Add("X-Forwarded-For", $"203.0.113.{visitor}, 192.0.2.7");
            using var response = await http.SendAsync(request);
            return response.StatusCode;
        }
    }

    [Theory]
    [InlineData("Proxy:PublicUrl", "/ingestion")]
    [InlineData("Ingestion:PublicUrl", "")]
    public async Task Links_use_the_public_address_whether_or_not_the_proxy_keeps_its_path(string setting, string path)
    {
        await using var service = await StartAsync((setting, "https://shop.example/{service}/"));
        using var http = service.CreateClient(Scopes.Admin);

        var segment = (await http.GetFromJsonAsync<JsonNode>(path + Settings))!["integrations"]!["Segment.io"]!;
        var document = await http.GetFromJsonAsync<JsonNode>($"{path}/openapi/v1.json");
        var health = await http.GetFromJsonAsync<JsonNode>($"{path}/health/ready");
        using var created = await http.PostAsync($"{path}/v1/things/a%2Fb", null);
        using var reference = await http.GetAsync($"{path}/docs/");

        Assert.Equal("https://shop.example/ingestion/v1", $"{segment["protocol"]}://{segment["apiHost"]}");
        Assert.Equal("https://shop.example/ingestion", (string?)document!["servers"]![0]!["url"]);
        Assert.Equal("https://shop.example/ingestion", (string?)health!["publicUrl"]);
        Assert.Equal("/ingestion/v1/things/1", created.Headers.Location?.OriginalString);
        Assert.Equal("a/b", await created.Content.ReadFromJsonAsync<string>());
        Assert.Equal(HttpStatusCode.OK, reference.StatusCode);
    }

    [Theory]
    [InlineData("Proxy:Trusted", "127.0.0.1, ingress")]
    [InlineData("Proxy:Trusted", "10.1")]
    [InlineData("Proxy:Trusted", "10.0.0.0/33")]
    [InlineData("Proxy:PublicUrl", "shop.example")]
    [InlineData("Proxy:PublicUrl", "https://shop.example/v1/")]
    [InlineData("Proxy:PublicUrl", "https://shop.example/{name}")]
    public async Task An_invalid_setting_is_named_at_startup(string setting, string value)
    {
        var error = await Assert.ThrowsAsync<OptionsValidationException>(() => StartAsync((setting, value)));

        Assert.StartsWith(setting, error.Message, StringComparison.Ordinal);
    }

    private static Task<ServiceHost> StartAsync(params (string Name, string? Value)[] settings) =>
        ServiceHost.StartAsync(
            builder => builder.AddServiceDefaults("ingestion"),
            app =>
            {
                app.MapServiceDefaults().MapSettings();
                var api = app.MapGroup("/v1").RequireScope(Scopes.View).ExcludeFromDescription();
                api.MapPost("/things/{id}", (string id) => TypedResults.Created("/v1/things/1", id));
                api.MapGet("/caller", (HttpContext context, HttpRequest request) =>
                    $"{context.Connection.RemoteIpAddress} {request.Scheme}://{request.Host}{request.PathBase}");
            },
            settings.ToDictionary());
}
