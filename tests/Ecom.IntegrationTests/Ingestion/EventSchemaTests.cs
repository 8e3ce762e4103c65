using System.Text.Json;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>A client generated from the OpenAPI document has types for events.</summary>
[Collection(nameof(IngestionFixture))]
public sealed class EventSchemaTests(IngestionFixture ingestion)
{
    [Theory]
    [InlineData("/v1/batch", "SentBatch", "batch")]
    [InlineData("/v1/track", "SentEvent", "properties")]
    public async Task A_body_has_fields_in_the_document(string path, string schema, string field)
    {
        using var client = ingestion.Service.CreateClient();
        var document = await client.GetFromJsonAsync<JsonElement>("/openapi/v1.json");

        var body = document.GetProperty("paths").GetProperty(path).GetProperty("post").GetProperty("requestBody")
            .GetProperty("content").GetProperty("application/json").GetProperty("schema");
        Assert.Equal($"#/components/schemas/{schema}", body.GetProperty("$ref").GetString());
        Assert.True(document.GetProperty("components").GetProperty("schemas").GetProperty(schema)
            .GetProperty("properties").TryGetProperty(field, out _));
    }
}
