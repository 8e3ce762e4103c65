using System.Globalization;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.OpenApi;

namespace Ecom.Hosting.OpenApi;

/// <summary>Adds the errors that the middleware can return, and gives every error a meaning and a schema.</summary>
internal sealed class ErrorTransformer : IOpenApiOperationTransformer
{
    private static readonly int[] _ofEveryRequest = [400, 401, 403, 429, 503];
    private static readonly int[] _ofRequestBodies = [413, 415];

    private static readonly Dictionary<int, string> _meanings = new()
    {
        [400] = "A parameter or the body is invalid. `errors` or `detail` says what to correct.",
        [401] = "The API key is missing, unknown or expired.",
        [403] = "The key lacks the scope named in `requiredScopes`, or does not allow the calling page's origin.",
        [404] = "The resource does not exist, or has not been computed yet.",
        [408] = "The body arrived too slowly. Send it again.",
        [409] = "The current state does not allow this change. `detail` says why.",
        [412] = "The resource has changed since the version in `If-Match` or the time in `X-Read-At`.",
        [413] = "The body is too large. Send smaller batches.",
        [415] = "The content type or encoding of the body is not supported.",
        [422] = "The request is well-formed but cannot be processed. `detail` says why.",
        [423] = "Another user has locked the case.",
        [429] = "The rate limit is exceeded. Retry after the number of seconds in `Retry-After`.",
        [500] = "The service failed. `detail` and the trace say why.",
        [503] = "A dependency is unavailable or the service is overloaded. Retry later, respecting `Retry-After`.",
    };

    public async Task TransformAsync(
        OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken cancellationToken)
    {
        var (document, responses) = (context.Document!, operation.Responses!);
        if (document.Components?.Schemas?.ContainsKey(nameof(Problem)) != true)
        {
            document.AddComponent(
                nameof(Problem), await context.GetOrCreateSchemaAsync(typeof(Problem), null, cancellationToken));
        }

        var statuses = responses.Keys.Select(status => int.Parse(status, CultureInfo.InvariantCulture))
            .Where(status => status >= 400)
            .Union(_ofEveryRequest)
            .Union(operation.RequestBody is null ? [] : _ofRequestBodies)
            .ToArray();
        foreach (var status in statuses)
        {
            var name = ReasonPhrases.GetReasonPhrase(status).Replace(" ", "", StringComparison.Ordinal);
            document.AddComponent(name, new OpenApiResponse
            {
                Description = _meanings.GetValueOrDefault(status, name),
                Content = new Dictionary<string, IOpenApiMediaType>
                {
                    ["application/problem+json"] = new OpenApiMediaType
                    {
                        Schema = new OpenApiSchemaReference(nameof(Problem), document),
                    },
                },
            });
            responses[status.ToString(CultureInfo.InvariantCulture)] = new OpenApiResponseReference(name, document);
        }
    }

    /// <summary>An error in the problem details format (RFC 9457). Some errors have additional fields.</summary>
    private sealed record Problem
    {
        /// <summary>A link to the definition of the status code.</summary>
        public string? Type { get; init; }

        /// <summary>A short summary of the error.</summary>
        public string? Title { get; init; }

        /// <summary>The HTTP status code.</summary>
        public required int Status { get; init; }

        /// <summary>The cause of the error and, where possible, its remedy.</summary>
        public string? Detail { get; init; }

        /// <summary>The path of the request.</summary>
        public string? Instance { get; init; }

        /// <summary>The id under which the console shows the request's trace.</summary>
        public required string TraceId { get; init; }

        /// <summary>For a validation error, the messages for each invalid field or parameter.</summary>
        public IReadOnlyDictionary<string, string[]>? Errors { get; init; }

        /// <summary>For a missing scope, the scopes that grant access. The key needs one of them.</summary>
        public IReadOnlyList<string>? RequiredScopes { get; init; }
    }
}
