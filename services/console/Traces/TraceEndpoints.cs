using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Console.Traces;

/// <summary>The endpoints that return traces as JSON, for tests and the command line.</summary>
internal static class TraceEndpoints
{
    public static void MapTraces(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/traces/{traceId}", GetTrace)
            .RequireScope(Scopes.Ops)
            .WithName(nameof(GetTrace))
            .WithSummary("Returns a trace.")
            .WithDescription(
                "The response has its spans, the linked spans of other traces, and its warnings and errors.");
        app.MapGet("/v1/traces", FindTraces)
            .RequireScope(Scopes.Ops)
            .WithName(nameof(FindTraces))
            .WithParameter("from", "The start of the period to search.")
            .WithParameter("to", "The end of the period to search.")
            .WithSummary("Lists the traces that have a matching span, newest first.");
    }

    private static async Task<Results<Ok<TraceResponse>, NotFound, ValidationProblem>> GetTrace(
        string traceId, TraceReader reader, CancellationToken cancellation)
    {
        if (!TraceIds.TryNormalise(traceId, out var id))
        {
            return Invalid(nameof(traceId), "Must be 32 hexadecimal digits.");
        }

        var spans = await reader.SpansAsync(id, cancellation);
        var logs = await reader.LogsAsync(id, cancellation);
        if (spans.Count == 0 && logs.Count == 0)
        {
            return TypedResults.NotFound();
        }

        var linked = await reader.LinkedAsync(id, cancellation);
        return TypedResults.Ok(new TraceResponse
        {
            TraceId = id,
            Spans = [.. spans.Select(SpanResponse.From)],
            Linked = [.. linked.Select(SpanResponse.From)],
            Logs = [.. logs.Select(LogResponse.From)],
        });
    }

    private static async Task<Results<Ok<TraceListResponse>, ValidationProblem>> FindTraces(
        TraceReader reader,
        string? orderId,
        string? customerId,
        string? service,
        DateTimeOffset? from,
        DateTimeOffset? to,
        CancellationToken cancellation,
        int limit = 50)
    {
        if (limit is < 1 or > TraceQuery.MaxLimit)
        {
            return Invalid(nameof(limit), $"Must be between 1 and {TraceQuery.MaxLimit}.");
        }

        var found = await reader.SearchAsync(
            new TraceQuery
            {
                OrderId = TraceQuery.NullIfEmpty(orderId),
                CustomerId = TraceQuery.NullIfEmpty(customerId),
                Service = TraceQuery.NullIfEmpty(service),
                From = from,
                To = to,
                Limit = limit,
            },
            cancellation);
        return TypedResults.Ok(new TraceListResponse { Traces = [.. found.Select(TraceSummaryResponse.From)] });
    }

    private static ValidationProblem Invalid(string field, string message) =>
        TypedResults.ValidationProblem(new Dictionary<string, string[]> { [field] = [message] });
}
