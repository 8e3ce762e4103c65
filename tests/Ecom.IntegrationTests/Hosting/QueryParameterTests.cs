using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Ecom.Analytics;
using Ecom.Console;
using Ecom.FeatureStore;
using Ecom.Forecasting;
using Ecom.Fraud;
using Ecom.Hosting.Keys;
using Ecom.Ingestion;
using Ecom.Profiling;
using Ecom.Recommendation;
using Ecom.Testing;
using Ecom.Training;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace Ecom.IntegrationTests.Hosting;

/// <summary>A misspelt filter returns an error that lists the valid ones, never unfiltered rows.</summary>
/// <remarks>No server is needed, because a rejected request never reaches one.</remarks>
public sealed partial class QueryParameterTests
{
    // A shop's page depends on these routes, so an unknown parameter must not fail them. The last four are polled by
    // services, which may be of a newer version.
    private static readonly string[] _lenientRoutes =
    [
        "/v1/recommendations", "/v1/recommendations/explain",
        "/v1/products/{productId}/forecast", "/v1/customers/{customerId}/profile",
        "/v1/projects/{writeKey}/settings", "/v1/shared-settings/keys", "/v1/shared-settings/shop",
        "/v1/shared-settings/lookups", "/v1/shared-settings/erased-ids",
    ];

    private static readonly Dictionary<string, (Action<WebApplicationBuilder> Add, Action<WebApplication> Map)>
        _services = new()
        {
            ["ingestion"] = (builder => builder.AddIngestion(), app => app.MapIngestion()),
            ["feature-store"] = (builder => builder.AddFeatureStore(), app => app.MapFeatureStore()),
            ["training"] = (builder => builder.AddTraining(), app => app.MapTraining()),
            ["recommendation"] = (builder => builder.AddRecommendation(), app => app.MapRecommendation()),
            ["forecasting"] = (builder => builder.AddForecasting(), app => app.MapForecasting()),
            ["profiling"] = (builder => builder.AddProfiling(), app => app.MapProfiling()),
            ["fraud"] = (builder => builder.AddFraud(), app => app.MapFraud()),
            ["analytics"] = (builder => builder.AddAnalytics(), app => app.MapAnalytics()),
            ["console"] = (builder => builder.AddConsole(), app => app.MapConsole()),
        };

    public static TheoryData<string> Services => [.. _services.Keys];

    [Fact]
    public async Task The_unreadable_part_of_a_request_is_reported()
    {
        (string Method, string Path, string? Body, int Status, string Problem)[] cases =
        [
            ("GET", "/v1/forecasts?limit=many", null, 400, "limit: 'many' cannot be read."),
            ("POST", "received", "{}", 400, "The body is missing quantity."),
            ("POST", "received", """{"quantity":"ten"}""", 400, "quantity has a value of the wrong type"),
            ("POST", "received", """{"quantity":1,"unit":"box"}""", 400, "unit is not a known field."),
            ("POST", "received", "{", 400, "The body is not valid JSON"),
            ("POST", "received", null, 400, "A JSON body is required."),
        ];
        await using var host = await StartAsync("forecasting");
        using var client = host.CreateClient(Scopes.Admin);
        foreach (var (method, path, body, status, problem) in cases)
        {
            using var request = new HttpRequestMessage(
                new HttpMethod(method), path[0] == '/' ? path : $"/v1/reorder-proposals/{Guid.NewGuid()}/{path}")
            {
                Content = body is null ? null : new StringContent(body, Encoding.UTF8, "application/json"),
            };

            using var response = await client.SendAsync(request);

            var detail = (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("detail").GetString()!;
            Assert.Equal((body, status), (body, (int)response.StatusCode));
            Assert.Contains(problem, detail, StringComparison.Ordinal);
        }
    }

    [Theory]
    [MemberData(nameof(Services))]
    public async Task Every_list_rejects_an_unknown_parameter(string service)
    {
        await using var host = await StartAsync(service);
        using var client = host.CreateClient(Scopes.Admin);
        var lists = GetListRoutes(host).ToArray();

        Assert.NotEmpty(lists);
        foreach (var list in lists)
        {
            using var response = await client.GetAsync($"{Filled(list)}?custmer=c-7");
            Assert.True(response.StatusCode == HttpStatusCode.BadRequest, $"{list} answers {response.StatusCode}.");
            Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
            Assert.StartsWith("Unknown", await ErrorAsync(response, "custmer"), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("fraud", "/v1/alerts?customerId=c-7&limit=5", "customerId", "state, severity, decision, customer,")]
    [InlineData("console", "/v1/traces?paymentId=p-1", "paymentId", "orderId, customerId, service,")]
    [InlineData("feature-store", "/v1/features/customer/ann?name=orders_30d", "name", "Known are names.")]
    [InlineData("profiling", "/v1/segments?limit=5", "limit", "takes none")]
    public async Task The_error_lists_the_known_parameters(string service, string path, string parameter, string known)
    {
        await using var host = await StartAsync(service);
        using var client = host.CreateClient(Scopes.Admin);

        using var response = await client.GetAsync(path);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(known, await ErrorAsync(response, parameter), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("PUT")]
    [InlineData("DELETE")]
    public async Task A_change_by_id_rejects_an_unknown_parameter(string method)
    {
        await using var host = await StartAsync("forecasting");
        using var client = host.CreateClient(Scopes.Admin);
        using var request = new HttpRequestMessage(new(method), "/v1/promotions/spring?dryRun=true");
        request.Content = JsonContent.Create(new { });

        using var response = await client.SendAsync(request);

        Assert.StartsWith("Unknown", await ErrorAsync(response, "dryRun"), StringComparison.Ordinal);
    }

    private static IEnumerable<string> GetListRoutes(ServiceHost host) =>
        host.Services.GetRequiredService<EndpointDataSource>().Endpoints
            .OfType<RouteEndpoint>()
            .Where(endpoint => endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods.Contains("GET") == true)
            .Select(endpoint => endpoint.RoutePattern.RawText!)
            .Where(path => path.StartsWith("/v1/", StringComparison.Ordinal) && !path.EndsWith('}'))
            .Except(_lenientRoutes);

    private static string Filled(string path) => PathParameter().Replace(path, parameter =>
        parameter.Value.EndsWith(":guid}", StringComparison.Ordinal) ? $"{Guid.Empty}" : "1");

    private static async Task<string?> ErrorAsync(HttpResponseMessage response, string parameter)
    {
        var problem = await response.Content.ReadFromJsonAsync<JsonElement>();
        return problem.GetProperty("errors").GetProperty(parameter)[0].GetString();
    }

    /// <summary>Starts a service without its servers and background work.</summary>
    /// <param name="service">Its name.</param>
    /// <param name="handler">Responds in place of the endpoints, after all middleware.</param>
    /// <param name="keyFile">Replaces the test keys.</param>
    internal static Task<ServiceHost> StartAsync(
        string service, RequestDelegate? handler = null, string? keyFile = null)
    {
        var absent = new Uri(AbsentService.Address);
        return ServiceHost.StartAsync(
            builder =>
            {
                builder.Configuration["Keys:Path"] = keyFile ?? builder.Configuration["Keys:Path"];
                _services[service].Add(builder);
                builder.Services.RemoveAll<IHostedService>();
                builder.Services.AddHostedService(provider => provider.GetRequiredService<ApiKeys>());
            },
            app =>
            {
                _services[service].Map(app);
                app.Use(next => handler ?? next);
            },
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = $"Host={absent.Host};Port={absent.Port}",
                ["ConnectionStrings:Redis"] = absent.Authority,
                ["ConnectionStrings:RabbitMq"] = $"amqp://{absent.Authority}",
                ["Services:Ingestion"] = AbsentService.Address,
                ["Storage:Path"] = Path.GetTempPath(),
            });
    }

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex PathParameter();
}
