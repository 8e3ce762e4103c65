using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Fraud.Labels;

/// <summary>The endpoints for adding and listing fraud labels.</summary>
internal static class LabelEndpoints
{
    private const int MaxBodyBytes = 16 * 1024;

    public static void MapLabels(this IEndpointRouteBuilder app)
    {
        app.MapPost("/v1/labels", PostLabel)
            .Audited()
            .WithSummary("Adds a label to a payment.")
            .WithDescription(
                "The label may arrive before the payment. A label with the same id is recorded only once.")
            .WithBodyLimit(MaxBodyBytes)
            .ProducesErrors(409)
            .RequireScope(Scopes.Fraud);
        app.MapGet("/v1/labels", GetLabels)
            .WithSummary("Lists labels in the order in which they arrived.")
            .RequireScope(Scopes.Fraud);
        app.MapGet("/v1/disputes", GetDisputes)
            .WithSummary("Returns the disputes and fraud warnings of a payment, alert or case in their newest state.")
            .WithParameter("paymentId", "Any id of the payment.")
            .WithParameter("alertId", "The id of the alert.")
            .WithParameter("caseId", "The id of the case.")
            .RequireScope(Scopes.Fraud);
    }

    private static async Task<Results<Accepted<AcceptedLabel>, ValidationProblem, ProblemHttpResult>> PostLabel(
        LabelRequest request,
        LabelStore labels,
        DisputeStore disputes,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var problems = request.Validate(now);
        if (problems.Count > 0)
        {
            return ApiErrors.Invalid(problems);
        }

        if (request.KnownAt is { } at && at < await labels.FindAttemptAsync(request.PaymentId!, cancellation))
        {
            return ApiErrors.Invalid("knownAt", "Nothing is known of a payment before it was attempted.");
        }

        // A dispute without an id cannot be updated, so a label is the only way to report that it was won.
        var claim = (request.Fraud == true ? [] : await disputes.ListAsync(request.PaymentId!, cancellation))
            .Where(one => one.ClaimsFraud).MaxBy(one => one.DisputeId is not null);
        if (claim is { DisputeId: not null } && !request.OverrideDispute)
        {
            return ApiErrors.Conflict("The payment is disputed", claim.DescribeObjection());
        }

        var label = request.ToLabel(now);
        await labels.RecordAsync(label, cancellation);
        return TypedResults.Accepted((string?)null, new AcceptedLabel { LabelId = label.LabelId, Contradicts = claim });
    }

    private static async Task<Results<Ok<DisputeList>, ValidationProblem>> GetDisputes(
        DisputeStore disputes, string? paymentId, Guid? alertId, Guid? caseId, CancellationToken cancellation) =>
        new object?[] { paymentId, alertId, caseId }.Count(one => one is not null) != 1
            ? ApiErrors.Invalid("paymentId", "Required: one of paymentId, alertId and caseId.")
            : TypedResults.Ok(new DisputeList((alertId ?? caseId) is { } id
                ? await disputes.ListAsync(id, cancellation)
                : await disputes.ListAsync(CleanText.ForLookup(paymentId!), cancellation)));

    private static async Task<Results<Ok<Page<Label>>, ValidationProblem>> GetLabels(
        LabelStore labels, [AsParameters] PositionPaging paging, CancellationToken cancellation, int limit = 100)
    {
        var problems = Paging.Validate(limit);
        if (problems.Count > 0)
        {
            return ApiErrors.Invalid(problems);
        }

        var found = await labels.ListAsync(paging.Position, limit, cancellation);
        return TypedResults.Ok(paging.Page(found, limit, one => one.Position));
    }
}

/// <summary>A label that has been stored.</summary>
internal sealed record AcceptedLabel
{
    public required Guid LabelId { get; init; }

    /// <summary>The dispute for fraud that the label contradicts, or null if there is none.</summary>
    public Dispute? Contradicts { get; init; }
}
