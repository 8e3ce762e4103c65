using Ecom.Console.Components;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Console.Traces;

/// <summary>Searches and returns traces.</summary>
internal static class TraceEndpoints
{
    private const int MaxDurationMs = 86_400_000;

    public static void MapTraces(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/traces/{traceId}", GetTrace)
            .RequireScope(Scopes.Ops, Scopes.System)
            .WithSummary("Returns a trace.")
            .WithDescription(
                "The response has its spans, the linked spans of other traces, and its warnings and errors.");
        app.MapGet("/v1/traces", FindTraces)
            .RequireScope(Scopes.Ops, Scopes.System)
            .WithParameter("from", "The start of the period to search.")
            .WithParameter("to", "The end of the period to search.")
            .WithParameter("id", "The id of an order, payment, customer, product or event in the trace, or its own id.")
            .WithParameter("failed", "If true, the span must have failed.")
            .WithParameter("minDurationMs", "The minimum duration of the span in milliseconds.")
            .WithSummary("Lists the traces that have a matching span, newest first.")
            .WithDescription("All filters except id must match the same span. The newest 20,000 matches are searched.");
        app.MapGet("/v1/trace-services", ListTraceServices)
            .RequireScope(Scopes.Ops, Scopes.System)
            .WithSummary("Lists the names of up to 100 services that have stored spans.");
    }

    private static async Task<Results<Ok<TraceResponse>, NotFound, ValidationProblem>> GetTrace(
        string traceId, TraceReader reader, CancellationToken cancellation)
    {
        if (!TraceIds.TryNormalise(traceId, out var id))
        {
            return ApiErrors.Invalid(nameof(traceId), "Must be 32 hexadecimal digits.");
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
        string? id,
        double? minDurationMs,
        CancellationToken cancellation,
        bool failed = false,
        int limit = 50)
    {
        if (minDurationMs is not (null or (>= 0 and <= MaxDurationMs)))
        {
            return ApiErrors.Invalid(nameof(minDurationMs), "Must be between 0 and one day.");
        }

        if (limit is < 1 or > TraceQuery.MaxLimit)
        {
            return ApiErrors.Invalid(nameof(limit), $"Must be between 1 and {TraceQuery.MaxLimit}.");
        }

        var found = await reader.SearchAsync(
            new TraceQuery
            {
                Id = FormInput.NullIfEmpty(id),
                Failed = failed,
                MinDurationUs = (long?)(minDurationMs * 1_000),
                OrderId = FormInput.NullIfEmpty(orderId),
                CustomerId = FormInput.NullIfEmpty(customerId),
                Service = FormInput.NullIfEmpty(service),
                From = from,
                To = to,
                Limit = limit,
            },
            cancellation);
        return TypedResults.Ok(new TraceListResponse { Traces = found });
    }

    private static async Task<Ok<IReadOnlyList<string>>> ListTraceServices(
        TraceReader reader, CancellationToken cancellation) =>
        TypedResults.Ok(await reader.ServicesAsync(cancellation));
}
