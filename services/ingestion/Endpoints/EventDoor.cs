using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Endpoints;

/// <summary>Marks an endpoint that takes events, and knows how the sender wants to be answered.</summary>
/// <remarks>
/// Many libraries of Segment and RudderStack take status 200 alone for success, and some send again without end until
/// they get it. Everybody else gets 202.
/// </remarks>
/// <param name="IsOfLibraries">Whether nobody but such libraries calls the path.</param>
/// <param name="KeyParameter">Where the path has the key in a parameter of its own.</param>
internal sealed record EventDoor(bool IsOfLibraries, string? KeyParameter = null)
{
    // So begin the names of those that send to the same path, and give the key in the same way, as programs that are
    // used to 202.
    private static readonly string[] _libraries = ["analytics-", "RudderAnalytics"];

    /// <summary>Says 200 to libraries, and makes a failure of a batch of which nothing was taken.</summary>
    public static ValueTask<object?> AnswerAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        return IsLibrary(context.HttpContext) ? AnswerLibraryAsync() : next(context);

        async ValueTask<object?> AnswerLibraryAsync()
        {
            var answer = await next(context);
            return (answer as INestedHttpResult)?.Result switch
            {
                Accepted<BatchAnswer> { Value: { Accepted: 0, Duplicates: 0, Results: [_, ..] all } }
                    when !IsRudderApp(context.HttpContext.Request) => IngestionProblems.AllRejected(all),
                Accepted<BatchAnswer> batch => TypedResults.Ok(batch.Value),
                Accepted<TrackAnswer> one => TypedResults.Ok(one.Value),
                _ => answer,
            };
        }
    }

    /// <summary>Adds the two fields by which libraries know a refusal from a server that is broken.</summary>
    public static void Explain(ProblemDetailsContext problem)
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

    /// <summary>How many events a batch may have, where other senders may send <paramref name="usual"/>.</summary>
    /// <remarks>Libraries cut batches by bytes, up to Segment's 2,500 events, and drop one that is refused.</remarks>
    public static int MostEvents(HttpContext context, int usual) =>
        IsLibrary(context) && context.GetEndpoint()!.Metadata.GetMetadata<EventDoor>()!.KeyParameter is null
            ? 5 * usual
            : usual;

    // RudderStack's libraries for phones give no name of their own. They send a batch that failed again, and nothing
    // newer, so they get 200 even for refused events, which are kept as rejections.
    private static bool IsRudderApp(HttpRequest request) =>
        request.Headers.ContainsKey("AnonymousId") && request.Headers.Origin.Count == 0
        && request.Headers.Authorization.ToString().StartsWith("Basic ", StringComparison.OrdinalIgnoreCase);

    private static bool IsLibrary(HttpContext context) =>
        context.GetEndpoint()?.Metadata.GetMetadata<EventDoor>() is { } door
        && (door.IsOfLibraries
            || context.Features.Get<KeyInBody>() is not null
            || IsRudderApp(context.Request)
            || (context.Request.Headers.UserAgent is [{ } program]
                && Array.Exists(_libraries, name => program.StartsWith(name, StringComparison.OrdinalIgnoreCase))));
}
