using System.Net;
using System.Text;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Hosting;

/// <summary>Checks every route of every service: ids arrive unchanged, and bodies are limited in size.</summary>
public sealed class RouteTests
{
    internal static readonly string[] Ids =
    [
        "gid://shop/Customer/7", "a/b", "a%2Fb", "a%2fb/c", "a%252Fb", "100%", "50%41", "a?b=c&d", "a#b", "a+b c",
        "Иван/顧客", "a,b;c", "a\\b", "../a/.", "/a/", "a.css",
    ];

    private static readonly UriCreationOptions _raw = new() { DangerousDisablePathAndQueryCanonicalization = true };

    // The first three routes query the database before they read the body, so their own tests cover the limit. The
    // others allow larger bodies, like the CSV routes.
    private static readonly string[] _skipped =
    [
        "/v1/rejected/{id:guid}/replay", "/v1/connectors/{connectorId}/webhook",
        "/v1/imports/{id:guid}/files/{number:int}", "/v1/lookups/{name}", "/v1/recommendations/export",
        "/v1/training-sets", "/v1/promotions/{promotionId}", "/v1/promotions/preview", "/v1/shop",
    ];

    public static TheoryData<string> Services => QueryParameterTests.Services;

    [Theory]
    [MemberData(nameof(Services))]
    public async Task Every_path_parameter_arrives_as_it_was_sent(string service)
    {
        await using var host = await QueryParameterTests.StartAsync(
            service, context => context.Response.WriteAsJsonAsync(context.Request.RouteValues.ToDictionary()));
        using var client = host.CreateClient(Scopes.Admin);
        var routes = GetRoutes(host).Where(route => route.RoutePattern.Parameters.Count > 0).ToArray();

        Assert.NotEmpty(routes);
        foreach (var route in routes)
        {
            foreach (var id in Ids.Append(".").Append(".."))
            {
                using var request = RequestTo(host, route, id);
                using var response = await client.SendAsync(request);

                Assert.True(response.IsSuccessStatusCode, $"{route}, {id}: {response.StatusCode}");
                Assert.Equal(
                    route.RoutePattern.Parameters.ToDictionary(part => part.Name, part => GetValue(part, id)),
                    await response.Content.ReadFromJsonAsync<Dictionary<string, string>>());
            }
        }
    }

    [Theory]
    [MemberData(nameof(Services))]
    public async Task Every_route_rejects_a_large_body_and_states_its_limit(string service)
    {
        await using var host = await QueryParameterTests.StartAsync(service);
        using var client = host.CreateClient(Scopes.Admin);
        var body = new byte[5_000_000];
        var routes = GetRoutes(host).Where(route => GetMethod(route) is "POST" or "PUT"
            && GetMediaType(route) != "text/csv" && !_skipped.Contains(route.RoutePattern.RawText)).ToArray();

        Assert.NotEmpty(routes);
        foreach (var (route, isChunked) in routes.SelectMany(route => new[] { (route, false), (route, true) }))
        {
            using var request = RequestTo(host, route, "a");
            request.Content = new ByteArrayContent(body);
            var isOtlp = route.RoutePattern.RawText is "/v1/traces" or "/v1/logs" or "/v1/metrics";
            request.Content.Headers.ContentType = new(isOtlp ? "application/x-protobuf" : GetMediaType(route));
            request.Headers.TransferEncodingChunked = isChunked;
            request.Headers.ExpectContinue = !isChunked;
            using var response = await client.SendAsync(request);

            Assert.True(response.StatusCode == HttpStatusCode.RequestEntityTooLarge, $"{route}: {response.StatusCode}");
            Assert.Matches(@"\d{5,} bytes", await response.Content.ReadAsStringAsync());
        }
    }

    // JSON may escape each character of a text as six bytes.
    [Theory]
    [InlineData("training", "POST", "/v1/runs", 65_536)]
    [InlineData("feature-store", "POST", "/v1/features/read", 500 * 700)]
    [InlineData("feature-store", "POST", "/v1/training-sets", 29_000_000)]
    [InlineData("forecasting", "PUT", "/v1/promotions/sale", 10_000 * 620)]
    [InlineData("forecasting", "POST", "/v1/market-prices", 1_000 * 2_000)]
    [InlineData("forecasting", "POST", "/v1/planned-prices", 2_000 * 620)]
    [InlineData("forecasting", "PUT", "/v1/corrections", 29_000_000, "text/csv")]
    [InlineData("recommendation", "POST", "/v1/rules", 4 * 200 * 620)]
    [InlineData("fraud", "POST", "/v1/rules", 500 * 1_000)]
    public async Task The_largest_valid_body_arrives_complete(
        string service, string method, string path, int bytes, string mediaType = "application/json")
    {
        await using var host = await QueryParameterTests.StartAsync(
            service, context => context.Request.Body.ReadExactlyAsync(new byte[bytes]).AsTask());
        using var client = host.CreateClient(Scopes.Admin);
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        request.Content = new ByteArrayContent(new byte[bytes]) { Headers = { ContentType = new(mediaType) } };
        request.Headers.TransferEncodingChunked = true;

        using var response = await client.SendAsync(request);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Theory]
    [InlineData("feature-store", "/v1/features/read", """{"entities":[{"entity":"LARGE","id":"a"}]}""")]
    [InlineData("forecasting", "/v1/purchasing/orders", """{"LARGE":1}""")]
    [InlineData("fraud", "/v1/rules/validate", """{"when":"LARGE"}""")]
    [InlineData("training", "/v1/runs", """{"trainer":"LARGE"}""")]
    public async Task An_error_does_not_repeat_large_input(string service, string path, string body)
    {
        await using var host = await QueryParameterTests.StartAsync(service);
        foreach (var (word, accept) in new[] { ("xx", "*/*"), ("x ", "text/csv") })
        {
            using var client = host.CreateClient(Scopes.Admin);
            client.DefaultRequestHeaders.Accept.ParseAdd(accept);
            var large = string.Concat(Enumerable.Repeat(word, 25_000));
            using var content = new StringContent(
                body.Replace("LARGE", large, StringComparison.Ordinal), Encoding.UTF8, "application/json");

            using var response = await client.PostAsync(path, content);

            Assert.True(response.StatusCode is HttpStatusCode.OK or HttpStatusCode.BadRequest, $"{response}");
            Assert.InRange((await response.Content.ReadAsStringAsync()).Length, 50, 3_000);
        }
    }

    internal static IEnumerable<RouteEndpoint> GetRoutes(ServiceHost host) =>
        host.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Where(route => route.RoutePattern.RawText?.Contains("/v1/", StringComparison.Ordinal) == true);

    private static string GetMethod(RouteEndpoint route) =>
        route.Metadata.GetRequiredMetadata<HttpMethodMetadata>().HttpMethods[0];

    private static string GetMediaType(RouteEndpoint route) =>
        route.Metadata.GetMetadata<IAcceptsMetadata>()?.ContentTypes[0] ?? "application/json";

    internal static HttpRequestMessage RequestTo(ServiceHost host, RouteEndpoint route, string id)
    {
        var segments = route.RoutePattern.PathSegments.Select(segment =>
            Uri.EscapeDataString(GetValue(segment.Parts.Single(), id)).Replace(".", "%2E", StringComparison.Ordinal));
        return new(new HttpMethod(GetMethod(route)), new Uri($"{host.Address}{string.Join('/', segments)}", _raw));
    }

    private static string GetValue(RoutePatternPart part, string id) => part switch
    {
        RoutePatternLiteralPart literal => literal.Content,
        RoutePatternParameterPart { ParameterPolicies: [] } => id,
        RoutePatternParameterPart { ParameterPolicies: [{ Content: "guid" }] } => $"{Guid.Empty}",
        _ => "1",
    };
}
