using Ecom.Contracts.Fraud;
using Ecom.Fraud.Api;
using Ecom.Fraud.Payments;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Fraud.Alerts;

/// <summary>The endpoints for listing and resolving alerts.</summary>
internal static class AlertEndpoints
{
    private const string Resource = "alert";
    private const int MaxNoteLength = 2_000;

    public static void MapAlerts(this IEndpointRouteBuilder app)
    {
        var alerts = app.MapGroup("/v1/alerts").RequireScope(Scopes.Fraud);
        alerts.MapGet("", GetAlerts)
            .WithParameter("identifier", IdentifierQuery.Description)
            .WithParameter("assigned", "Returns only the alerts that have an assignee, or only those that have none.")
            .WithParameter("state", "The state to filter by: open, confirmed, dismissed or closed.")
            .WithParameter("severity", "The severity to filter by: Low, Medium, High or Critical.")
            .WithParameter("decision", "The decision to filter by: Allow, Review or Block.")
            .WithParameter("reason", "The code of a rule that matched.")
            .WithSummary("Lists alerts, oldest first.");
        alerts.MapGet("/{alertId:guid}", GetAlert)
            .ProducesErrors(404)
            .WithSummary("Returns an alert.");
        alerts.MapGet("/{alertId:guid}/payments", GetAlertPayments)
            .ProducesErrors(404)
            .WithSummary("Lists the payments of an alert, ordered by id.");
        alerts.MapGet("/{alertId:guid}/events", GetAlertEvents)
            .ProducesErrors(404)
            .WithSummary("Lists the history of an alert, oldest first.");
        alerts.MapPost("/{alertId:guid}/resolve", ResolveAlert)
            .Audited()
            .ProducesErrors(404, 409, 412)
            .WithSummary("Closes an alert with an outcome.")
            .WithDescription("The outcomes confirmed_fraud and false_positive also label each payment of the alert.");
    }

    private static async Task<Results<Ok<Page<Alert>>, ValidationProblem>> GetAlerts(
        AlertStore alerts,
        [AsParameters] PositionPaging paging,
        CancellationToken cancellation,
        string? state = null,
        string? severity = null,
        string? decision = null,
        string? customer = null,
        string? device = null,
        string? order = null,
        string? payment = null,
        string? reason = null,
        string? assignee = null,
        bool? assigned = null,
        string? identifier = null,
        Guid? @case = null,
        DateTimeOffset? since = null,
        DateTimeOffset? until = null,
        int limit = 50)
    {
        var problems = Paging.Validate(limit);
        if (state is not null && !AlertState.All.Contains(state))
        {
            problems[nameof(state)] = [$"One of: {string.Join(", ", AlertState.All)}."];
        }

        var filter = new AlertFilter
        {
            State = state,
            Severity = ListFilter.Parse<FraudSeverity>(severity, nameof(severity), problems),
            Decision = ListFilter.Parse<FraudDecision>(decision, nameof(decision), problems),
            Customer = CleanText.ForLookup(customer),
            Device = CleanText.ForLookup(device),
            Order = CleanText.ForLookup(order),
            Payment = CleanText.ForLookup(payment),
            Reason = reason,
            Assignee = assignee,
            Assigned = assigned,
            Identifier = identifier,
            CaseId = @case,
            Since = since,
            Until = until,
        };
        if (problems.Count > 0)
        {
            return ApiErrors.Invalid(problems);
        }

        var found = await alerts.ListAsync(filter, paging.Position, limit, cancellation);
        return TypedResults.Ok(paging.Page(found, limit, one => one.Position));
    }

    private static async Task<Results<Ok<Alert>, ProblemHttpResult>> GetAlert(
        Guid alertId, AlertStore alerts, HttpResponse response, CancellationToken cancellation)
    {
        if (await alerts.FindAsync(alertId, cancellation) is not { } alert)
        {
            return ChangeResponses.NotFound(Resource);
        }

        response.Headers.ETag = $"\"{alert.Version}\"";
        return TypedResults.Ok(alert);
    }

    private static async Task<Results<Ok<PaymentPage>, ValidationProblem, ProblemHttpResult>> GetAlertPayments(
        Guid alertId,
        AlertStore alerts,
        [AsParameters] KeyPaging paging,
        CancellationToken cancellation,
        int limit = 100)
    {
        if (Paging.Validate(limit) is { Count: > 0 } problems)
        {
            return ApiErrors.Invalid(problems);
        }

        var found = await alerts.ListPaymentsAsync(alertId, paging.Key, limit, cancellation);
        var next = found.Count > 0 ? found[^1].PaymentId : paging.Key;
        paging.LinkNext(found, limit, one => one.PaymentId);
        return found.Count == 0 && await alerts.FindAsync(alertId, cancellation) is null
            ? ChangeResponses.NotFound(Resource)
            : TypedResults.Ok(new PaymentPage { Items = found, Next = next });
    }

    private static async Task<Results<Ok<Page<EventResponse>>, ValidationProblem, ProblemHttpResult>> GetAlertEvents(
        Guid alertId,
        AlertStore alerts,
        EventLogStore events,
        [AsParameters] PositionPaging paging,
        CancellationToken cancellation,
        int limit = 100)
    {
        if (Paging.Validate(limit) is { Count: > 0 } problems)
        {
            return ApiErrors.Invalid(problems);
        }

        if (await alerts.FindAsync(alertId, cancellation) is null)
        {
            return ChangeResponses.NotFound(Resource);
        }

        var found = await events.ListForAlertAsync(alertId, paging.Position, limit, cancellation);
        return TypedResults.Ok(paging.Page([.. found.Select(EventResponse.From)], limit, one => one.Position));
    }

    private static async Task<Results<Ok<Alert>, ValidationProblem, ProblemHttpResult>> ResolveAlert(
        Guid alertId, ResolveRequest body, AlertStore alerts, HttpContext http, CancellationToken cancellation)
    {
        if (body.Outcome is not { } outcome || !Outcome.All.Contains(outcome))
        {
            return ApiErrors.Invalid("outcome", $"Required: one of {string.Join(", ", Outcome.All)}.");
        }

        var verdict = new Verdict(outcome, body.Note, body.ClearForDays) { OverrideDispute = body.OverrideDispute };
        if (!verdict.HasValidDays)
        {
            return ApiErrors.Invalid("clearForDays", Verdict.DaysRequirement);
        }

        if (verdict.Note is { Length: > MaxNoteLength })
        {
            return ApiErrors.Invalid("note", $"At most {MaxNoteLength} characters.");
        }

        if (ExpectedVersion.From(http.Request, body.Version) is not { } expected)
        {
            return ChangeResponses.InvalidVersion();
        }

        var change = await alerts.ResolveAsync(alertId, verdict, expected, http.User.Identity!.Name!, cancellation);
        return change.ToResponse(expected, alert => alert.Version, Resource, http.Response);
    }
}
