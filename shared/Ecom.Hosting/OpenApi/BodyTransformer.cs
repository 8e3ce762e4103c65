using System.Text.Json.Nodes;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Ecom.Hosting.OpenApi;

/// <summary>Documents a request body, or one more media type of it, without affecting routing.</summary>
internal sealed record DocumentedBody(Type Type, string ContentType, string? Example);

/// <summary>The example of an endpoint's request body, in place of the example on the body's type.</summary>
internal sealed record BodyExample(string Json);

/// <summary>Adds the request bodies that an endpoint reads itself, and an example for each media type.</summary>
internal sealed class BodyTransformer : IOpenApiOperationTransformer
{
    public async Task TransformAsync(
        OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken cancellationToken)
    {
        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        foreach (var body in metadata.OfType<DocumentedBody>())
        {
            operation.RequestBody ??= new OpenApiRequestBody
            {
                Required = true,
                Content = new Dictionary<string, IOpenApiMediaType>(),
            };
            operation.RequestBody.Content![body.ContentType] = new OpenApiMediaType
            {
                Schema = await context.GetOrCreateSchemaAsync(body.Type, null, cancellationToken),
                Example = body.Type == typeof(string) ? body.Example : Parse(body.Example),
            };
        }

        if (operation.RequestBody?.Content is { } contents)
        {
            var example = metadata.OfType<BodyExample>().LastOrDefault()?.Json;
            foreach (var content in contents.Values.OfType<OpenApiMediaType>())
            {
                content.Example ??= Parse(example) ?? FindExample(content.Schema);
            }
        }
    }

    private static JsonNode? Parse(string? json) => json is null ? null : JsonNode.Parse(json);

    // A body is a type with an example, an array of such a type, or an optional one of it.
    private static JsonNode? FindExample(IOpenApiSchema? schema) => schema switch
    {
        { Examples: [var example, ..] } => example.DeepClone(),
        { Items: { } items } when FindExample(items) is { } item => new JsonArray(item),
        { OneOf: [.., var optional] } => FindExample(optional),
        _ => null,
    };
}
