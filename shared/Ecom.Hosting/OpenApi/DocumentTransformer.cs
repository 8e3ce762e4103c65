using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Ecom.Hosting.OpenApi;

/// <summary>Adds the title, the security scheme and the list of tags.</summary>
internal sealed class DocumentTransformer(string service) : IOpenApiDocumentTransformer
{
    public Task TransformAsync(
        OpenApiDocument document, OpenApiDocumentTransformerContext context, CancellationToken cancellationToken)
    {
        document.Info.Title = $"Ecom {service} API";
        document.Info.Description =
            "Every operation needs an API key with one of the scopes that it lists. Amounts of money are integers in "
            + "minor units, such as cents, unless a field says otherwise. Errors are problem details (RFC 9457).";
        foreach (var server in document.Servers ?? [])
        {
            server.Url = server.Url?.TrimEnd('/');
        }

        document.AddComponent(OperationTransformer.SecurityScheme, new OpenApiSecurityScheme
        {
            Type = SecuritySchemeType.ApiKey,
            In = ParameterLocation.Header,
            Name = "X-Api-Key",
            Description = "The key is also accepted as a bearer token, or as the user name of HTTP Basic.",
        });
        document.Tags = document.Paths.Values
            .SelectMany(path => path.Operations!.Values)
            .SelectMany(operation => operation.Tags!)
            .Select(tag => tag.Reference.Id)
            .Distinct()
            .Select(name => new OpenApiTag { Name = name })
            .ToHashSet();

        // ErrorTransformer has replaced every use of these.
        document.Components!.Schemas!.Remove(nameof(ProblemDetails));
        document.Components.Schemas.Remove(nameof(HttpValidationProblemDetails));
        return Task.CompletedTask;
    }
}
