using System.Text.Json;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Setup;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Hosting;
using Microsoft.Extensions.DependencyInjection;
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

    [Theory]
    [InlineData("ingestion", "GET /v1/log", "analytics-service feature-store forecasting fraud profiling")]
    [InlineData("ingestion", "POST /v1/contacts/details", "profiling")]
    [InlineData("analytics", "GET /v1/customers/ann/timeline", "")]
    [InlineData("forecasting", "PUT /v1/suppliers/acme", "")]
    [InlineData("profiling", "POST /v1/audiences", "")]
    [InlineData("training", "GET /v1/models/fraud/versions/1/artefact", "fraud profiling recommendation")]
    [InlineData("fraud", "GET /v1/history/payments", "training")]
    [InlineData("fraud", "GET /v1/decisions", "")]
    [InlineData("training", "GET /v1/models", "")]
    public async Task New_and_upgraded_service_keys_do_only_their_job(string service, string route, string clients)
    {
        var generated = GeneratedKeys.All.Where(key => key.Scopes.Contains("service")).ToArray();
        var released = generated.Select(key => key with
        {
            Scopes = key.Client switch
            {
                "analytics-service" => key.Scopes,
                "console" => ["read", "fraud", "ops"],
                "training" => ["read", "ops"],
                _ => ["read"],
            },
        });
        var keys = generated.Concat(released).Select((key, at) => key with { Sha256 = GeneratedKeys.Hash($"{at}") });
        var file = Path.Combine(_folder.FullName, "keys.json");
        await File.WriteAllTextAsync(file, JsonSerializer.Serialize(new { keys }, JsonSerializerOptions.Web));
        await using var host = await QueryParameterTests.StartAsync(service, _ => Task.CompletedTask, file);
        using var http = host.CreateClient();

        foreach (var (at, key) in keys.Index())
        {
            using var request = new HttpRequestMessage(HttpMethod.Parse(route.Split(' ')[0]), route.Split(' ')[1]);
            request.Headers.Add("X-Api-Key", $"{at}");
            using var response = await http.SendAsync(request);
            var expected = clients.Split(' ').Contains(key.Client) ? 200 : 403;
            Assert.Equal((key.Client, expected), (key.Client, (int)response.StatusCode));

            // Signing in to the console must not bring the scopes back.
            var session = new Ecom.Console.Sessions.Session { KeyHash = Convert.FromHexString(key.Sha256) };
            Assert.Empty(session.ToPrincipal(host.Services.GetRequiredService<ApiKeys>()).FindAll(Scopes.ClaimType));
        }
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
