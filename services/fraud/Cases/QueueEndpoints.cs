using System.Security.Claims;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Api;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Scoring;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Fraud.Cases;

/// <summary>The endpoints for working through cases in the order of their urgency.</summary>
internal static class QueueEndpoints
{
    private static readonly Dictionary<string, CaseFilter> _views = new()
    {
        ["waiting"] = new() { IsActive = true, Snoozed = false },
        ["beyond-budget"] = new() { IsActive = true, IsBeyondBudget = true },
        ["overdue"] = new() { Overdue = true },
        ["snoozed"] = new() { Snoozed = true },
        ["closed"] = new() { State = CaseState.Closed },
        ["all"] = new(),
    };

    private static string Views => $"One of: {string.Join(", ", _views.Keys)}.";

    public static void MapQueue(this IEndpointRouteBuilder app)
    {
        var cases = app.MapGroup("/v1/cases").RequireScope(Scopes.Fraud);
        cases.MapGet("/queue", GetCaseQueue)
            .WithParameter("identifier", IdentifierQuery.Description)
            .WithParameter("assigned", "Returns only the cases that have an assignee, or only those that have none.")
            .WithParameter("view", $"The cases to list. {Views}")
            .WithParameter("severity", "The severity to filter by: Low, Medium, High or Critical.")
            .WithParameter("assignee", "Returns only the cases that are assigned to this person or key.")
            .WithParameter("customer", "Returns only the cases that involve this customer.")
            .WithParameter("position", "Returns only the case with this number.")
            .WithParameter("sort", CaseQuery.SortFields.Description)
            .WithSummary("Lists cases, most urgent first by default.")
            .WithDescription("Among the cases that are due in the same hour, the largest amount comes first.");
        cases.MapGet("/totals", GetCaseTotals)
            .WithSummary("Counts the cases that need a decision.");
        cases.MapGet("/budget", GetReviewBudget)
            .WithSummary("Returns today's review budget, its use, and the cases within and beyond it.");
        cases.MapPost("/next", TakeNextCase)
            .WithParameter("sort", CaseQuery.SortFields.Description)
            .Audited()
            .ProducesErrors(404)
            .WithSummary("Takes the most urgent case that is not assigned, locked or snoozed.")
            .WithDescription(
                "The case is assigned to the caller, marked as being investigated and locked for 30 minutes. "
                + "Concurrent callers get different cases. The status is 404 if no case is left.");
    }

    private static async Task<Results<Ok<IReadOnlyList<Case>>, ValidationProblem>> GetCaseQueue(
        QueueReader queue,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string view = "waiting",
        string? severity = null,
        string? assignee = null,
        bool? assigned = null,
        string? identifier = null,
        string? customer = null,
        long? position = null,
        string sort = "due",
        int limit = 50)
    {
        if (!_views.TryGetValue(view, out var filter))
        {
            return ApiErrors.Invalid(nameof(view), Views);
        }

        var problems = Paging.Validate(limit);
        filter = filter with
        {
            Severity = ListFilter.Parse<FraudSeverity>(severity, nameof(severity), problems),
            Assignee = assignee,
            Assigned = assigned,
            Identifier = identifier,
            Customer = CleanText.ForLookup(customer),
            Position = position,
        };
        if (problems.Count > 0)
        {
            return ApiErrors.Invalid(problems);
        }

        var (found, total) = await queue.ListAsync(filter, sort, paging.Offset, limit, cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(found, limit));
    }

    private static async Task<DailyBudget> GetReviewBudget(
        QueueReader queue, CurrentModels models, CancellationToken cancellation) =>
        await queue.ReadBudgetAsync(cancellation) with { MinReviewGain = models.Snapshot.Policy.ReviewPrice };

    private static async Task<Ok<QueueTotals>> GetCaseTotals(
        QueueReader queue, ClaimsPrincipal caller, CancellationToken cancellation) =>
        TypedResults.Ok(await queue.CountAsync(caller.Identity!.Name!, cancellation));

    private static async Task<Results<Ok<Case>, ProblemHttpResult>> TakeNextCase(
        CaseStore cases, ClaimsPrincipal caller, CancellationToken cancellation, string sort = "due") =>
        await cases.TakeNextAsync(caller.Identity!.Name!, sort, cancellation) is { } taken
            ? TypedResults.Ok(taken)
            : ApiErrors.NotFound("No case is left to take");
}
