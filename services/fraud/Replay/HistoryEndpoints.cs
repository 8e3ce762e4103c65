using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Fraud.Replay;

/// <summary>The endpoint that streams the payment history for training.</summary>
internal static class HistoryEndpoints
{
    public static void MapHistory(this IEndpointRouteBuilder app) =>
        app.MapGet("/v1/history/payments", GetPayments)
            .WithName(nameof(GetPayments))
            .AlsoProduces<PaymentHistoryHeader>("application/x-ndjson")
            .WithSummary(
                "Payments with their vectors and labels, from <= time < to, oldest first, a JSON object per line; the "
                + "first line names the features.")
            .WithDescription(
                "The first line has names, unlabelled (names that no label affects) and labelMaturityDays. Of a "
                + "payment, a null in values is missing, score is that of the rules, and card is a number that holds "
                + "only within this answer.")
            .Produces<PastPaymentLine>(contentType: "application/x-ndjson")
            .RequireScope(Scopes.Ops);

    private static Results<NdjsonResult<object>, ValidationProblem> GetPayments(
        PaymentHistoryReader history,
        CancellationToken cancellation,
        DateTimeOffset? from = null,
        DateTimeOffset? to = null) =>
        from >= to
            ? ApiErrors.Field("to", "Must be later than from.")
            : new NdjsonResult<object>(history.ReadAsync(from, to, cancellation));
}
