using System.Net;
using System.Text.Json.Nodes;
using Ecom.Cli.Infrastructure;
using Ecom.Fraud;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Hosting;
using Ecom.IntegrationTests.Recommendation;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.ApiReference;

/// <summary>The OpenAPI and AsyncAPI documents are complete, valid, and good enough to generate a client.</summary>
public sealed class ApiReferenceTests(OpenApiFixture api, Backends backends)
    : IClassFixture<OpenApiFixture>, IClassFixture<Backends>
{
    [Fact]
    public void Every_operation_and_field_is_described() => AssertNone(
        from document in api.Documents
        from gap in OpenApiGaps.Find(document.Value)
        select $"{document.Key}: {gap}");

    [Fact]
    public Task The_documents_and_their_examples_pass_the_linter() => api.RunNodeAsync(
    [
        "node_modules/@redocly/cli/bin/cli.js", "lint", "--format=stylish",
        $"--config={Path.Combine(OpenApiFixture.Libraries, "redocly.yaml")}",
        .. api.Documents.Keys.Select(service => $"{service}.json"),
    ]);

    [Fact]
    public Task The_AsyncAPI_parser_accepts_the_messages_and_their_examples() => api.RunNodeAsync(
        Path.Combine(OpenApiFixture.Libraries, "asyncapi.js"),
        Path.Combine(Repository.Root, "docs", "reference", "asyncapi.json"));

    [Fact]
    public async Task A_403_names_the_scopes_that_the_document_lists()
    {
        await using var fraud = await QueryParameterTests.StartAsync("fraud");
        using var client = fraud.CreateClient(Scopes.Read);

        using var response = await client.PostAsJsonAsync("/v1/assess", new { });

        var problem = (await response.Content.ReadFromJsonAsync<JsonNode>())!;
        var documented = api.Documents["fraud"]["paths"]!["/v1/assess"]!["post"]!["security"]!.AsArray();
        Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
        Assert.Equal("This request needs a key with the scope assess or fraud or admin.", $"{problem["detail"]}");
        Assert.Equal(
            documented.Select(requirement => $"{requirement!["apiKey"]![0]}"),
            problem["requiredScopes"]!.AsArray().Select(scope => $"{scope}"));
    }

    [Fact]
    public async Task A_generated_TypeScript_client_assesses_a_payment_and_gets_recommendations()
    {
        await CompileClientAsync();
        await using var fraud = await ServiceHost.StartAsync(
            builder => builder.AddFraud(),
            app => app.MapFraud(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("fraud")).ConnectionString,
                ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
                ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
                ["Services:Ingestion"] = AbsentService.Address,
            });
        await using var recommendation = await RecommendationHost.StartAsync();
        await recommendation.SendCatalogueAsync(RecommendationHost.Product("mug"), RecommendationHost.Product("tea"));
        await recommendation.QueryAsync("customerId=ann", response => response.Products.Length == 2);

        var output = await api.RunNodeAsync(
            "client.mjs",
            $"{fraud.Address}",
            ServiceHost.GetKey(Scopes.Assess),
            $"{recommendation.Service.Address}",
            ServiceHost.GetKey(Scopes.Read));

        var expected = JsonNode.Parse("""
            {"paymentId": "pay-1", "decision": "Allow", "isProbability": true, "invalid": ["amount"],
             "products": ["mug", "tea"], "positions": [1, 2]}
            """)!;
        Assert.Equal(expected.ToJsonString(), output);
    }

    private static void AssertNone(IEnumerable<string> findings)
    {
        var text = string.Join('\n', findings.Distinct());
        Assert.True(text.Length == 0, text);
    }

    private async Task CompileClientAsync()
    {
        const string Generator = "node_modules/openapi-typescript/bin/cli.js";
        await api.RunNodeAsync(Generator, "fraud.json", "--output", "fraud.d.ts");
        await api.RunNodeAsync(Generator, "recommendation.json", "--output", "recommendation.d.ts");
        File.Copy(Path.Combine(OpenApiFixture.Libraries, "client.ts"), Path.Combine(api.Folder, "client.mts"));
        await api.RunNodeAsync(
            "node_modules/typescript/bin/tsc", "--strict", "--module", "nodenext", "--target", "es2022", "client.mts");
    }
}
