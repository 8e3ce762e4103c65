using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Events;

/// <summary>Marks an endpoint that accepts events and adapts its responses to the kind of sender.</summary>
/// <remarks>
/// Many Segment and RudderStack libraries treat only status 200 as success, and some retry forever until they get it.
/// All other senders get 202.
/// </remarks>
/// <param name="IsLibraryOnly">Whether only such libraries call the path.</param>
/// <param name="KeyParameter">The query parameter that holds the key, if the path has its own.</param>
internal sealed record EventRoute(bool IsLibraryOnly, string? KeyParameter = null)
{
    // The user agent prefixes of libraries that use the same paths and authentication as clients that expect 202.
    private static readonly string[] _libraries = ["analytics-", "RudderAnalytics"];

    /// <summary>Responds to libraries with 200, or with an error if every event of a batch was rejected.</summary>
    public static ValueTask<object?> RespondAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        return IsLibrary(context.HttpContext) ? RespondToLibraryAsync() : next(context);

        async ValueTask<object?> RespondToLibraryAsync()
        {
            var response = await next(context);
            return (response as INestedHttpResult)?.Result switch
            {
                Accepted<BatchResponse> { Value: { Accepted: 0, Duplicates: 0, Results: [_, ..] all } }
                    when !IsRudderApp(context.HttpContext.Request) => IngestionProblems.AllRejected(all),
                Accepted<BatchResponse> batch => TypedResults.Ok(batch.Value),
                Accepted<TrackResponse> one => TypedResults.Ok(one.Value),
                _ => response,
            };
        }
    }

    /// <summary>Adds the two fields that libraries use to distinguish a rejection from a server failure.</summary>
    public static void AddLibraryFields(ProblemDetailsContext problem)
    {
        if (IsLibrary(problem.HttpContext))
        {
            var details = problem.ProblemDetails;
            details.Extensions.TryAdd("code", details.Extensions.TryGetValue("reason", out var reason)
                ? reason
                : details.Title);
            details.Extensions.TryAdd("message", details.Detail);
        }
    }

    /// <summary>
    /// Returns the maximum number of events in a batch, given the limit <paramref name="defaultMax"/> for other
    /// senders.
    /// </summary>
    /// <remarks>
    /// Libraries split batches by size in bytes, up to Segment's 2,500 events, and drop a batch that is rejected.
    /// </remarks>
    public static int GetMaxEvents(HttpContext context, int defaultMax) =>
        IsLibrary(context) && context.GetEndpoint()!.Metadata.GetMetadata<EventRoute>()!.KeyParameter is null
            ? 5 * defaultMax
            : defaultMax;

    // RudderStack's mobile libraries do not identify themselves. They retry a failed batch and send nothing newer, so
    // they get 200 even for rejected events, which are stored as rejections.
    private static bool IsRudderApp(HttpRequest request) =>
        request.Headers.ContainsKey("AnonymousId") && request.Headers.Origin.Count == 0
        && request.Headers.Authorization.ToString().StartsWith("Basic ", StringComparison.OrdinalIgnoreCase);

    private static bool IsLibrary(HttpContext context) =>
        context.GetEndpoint()?.Metadata.GetMetadata<EventRoute>() is { } route
        && (route.IsLibraryOnly
            || context.Features.Get<KeyInBody>() is not null
            || IsRudderApp(context.Request)
            || NamesLibrary(context.Request));

    private static bool NamesLibrary(HttpRequest request) => request.Headers.UserAgent is [{ } userAgent]
        && Array.Exists(_libraries, name => userAgent.StartsWith(name, StringComparison.OrdinalIgnoreCase));
}
