using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Ecom.Hosting.OpenApi;

/// <summary>States the scopes that an operation requires, and tags it with the resource in its path.</summary>
internal sealed class OperationTransformer : IOpenApiOperationTransformer
{
    public const string SecurityScheme = "apiKey";

    public Task TransformAsync(
        OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken cancellationToken)
    {
        var endpoint = context.Description;
        var scopes = Scopes.GetRequired(endpoint.ActionDescriptor.EndpointMetadata);

        // Any one requirement grants access, so each scope is a requirement of its own.
        operation.Security =
        [
            .. scopes.Select(scope => new OpenApiSecurityRequirement
            {
                [new OpenApiSecuritySchemeReference(SecurityScheme, context.Document)] = [scope],
            }),
        ];
        operation.Description =
            $"{operation.Description}\n\nRequires a key with the scope `{string.Join("` or `", scopes)}`.".TrimStart();

        // The default tag is the name of a C# class.
        if (!endpoint.ActionDescriptor.EndpointMetadata.OfType<ITagsMetadata>().Any()
            && endpoint.RelativePath?.Split('/') is [_, [var first, .. var rest], ..])
        {
            var tag = char.ToUpperInvariant(first) + rest.Replace('-', ' ');
            operation.Tags = new HashSet<OpenApiTagReference> { new(tag, context.Document) };
        }

        // An endpoint that serves both GET and HEAD has one name, but operation ids must be unique.
        if (endpoint.HttpMethod == HttpMethods.Head)
        {
            operation.OperationId += "Head";
        }

        return Task.CompletedTask;
    }
}
