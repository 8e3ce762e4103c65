using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.OpenApi;

namespace Ecom.Hosting.OpenApi;

/// <summary>Describes endpoints in the OpenAPI document. None of this changes how a request is handled.</summary>
/// <remarks>
/// Fields are described by their XML comments, and <c>[Required]</c> marks those that a handler checks itself. The
/// example of a request body is the JSON in the <c>example</c> element of its type's comment.
/// </remarks>
public static class OpenApiExtensions
{
    /// <summary>Lists the error statuses that an endpoint returns besides those of every request.</summary>
    public static RouteHandlerBuilder ProducesErrors(this RouteHandlerBuilder endpoint, params int[] statuses) =>
        statuses.Aggregate(endpoint, (builder, status) => builder.ProducesProblem(status));

    /// <summary>Sets the example of a request body whose type serves several endpoints.</summary>
    public static RouteHandlerBuilder WithExample(
        this RouteHandlerBuilder endpoint, [StringSyntax(StringSyntaxAttribute.Json)] string json) =>
        endpoint.WithMetadata(new BodyExample(json));

    /// <summary>Describes one media type of a request body that the handler reads itself.</summary>
    public static RouteHandlerBuilder WithBody<T>(
        this RouteHandlerBuilder endpoint, string contentType, string? example = null) =>
        endpoint.WithMetadata(new DocumentedBody(typeof(T), contentType, example));

    /// <summary>Describes a request body of comma-separated or tab-separated values.</summary>
    public static RouteHandlerBuilder WithCsvBody(this RouteHandlerBuilder endpoint, string example) => endpoint
        .WithBody<string>("text/csv", example)
        .WithBody<string>("text/tab-separated-values", example.Replace(',', '\t'));

    /// <summary>Describes a parameter of the handler.</summary>
    public static RouteHandlerBuilder WithParameter(
        this RouteHandlerBuilder endpoint, string name, string description) =>
        endpoint.AddOpenApiOperationTransformer((operation, _, _) =>
        {
            operation.Parameters!.Single(parameter => parameter.Name == name).Description = description;
            return Task.CompletedTask;
        });

    /// <summary>Adds a media type, or an alternative schema for one, to the success responses.</summary>
    public static RouteHandlerBuilder AlsoProduces<T>(
        this RouteHandlerBuilder endpoint, string contentType = "application/json") =>
        endpoint.AddOpenApiOperationTransformer(async (operation, context, cancellation) =>
        {
            var schema = await context.GetOrCreateSchemaAsync(typeof(T), null, cancellation);
            foreach (var (_, response) in operation.Responses!.Where(response => response.Key[0] == '2'))
            {
                response.Content![contentType] = new OpenApiMediaType
                {
                    Schema = response.Content.TryGetValue(contentType, out var first)
                        ? new OpenApiSchema { AnyOf = [first.Schema!, schema] }
                        : schema,
                };
            }
        });

    internal static void AddApiReference(this IServiceCollection services, string service) =>
        services.AddOpenApi(options =>
        {
            // The generators that shops use for their clients read 3.1.
            options.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;
            options.CreateSchemaReferenceId = SchemaTransformer.GetReferenceId;
            options.AddSchemaTransformer(new SchemaTransformer())
                .AddOperationTransformer(new OperationTransformer())
                .AddOperationTransformer(new ParameterTransformer())
                .AddOperationTransformer(new BodyTransformer())
                .AddOperationTransformer(new ErrorTransformer())
                .AddDocumentTransformer(new DocumentTransformer(service));
        });
}
