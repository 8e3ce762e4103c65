using Ecom.Contracts.Fraud;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Api;
using Ecom.Fraud.Payments;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;
using Changed = Microsoft.AspNetCore.Http.HttpResults.Results<
    Microsoft.AspNetCore.Http.HttpResults.Ok<Ecom.Api.Fraud.Case>,
    Microsoft.AspNetCore.Http.HttpResults.ValidationProblem,
    Microsoft.AspNetCore.Http.HttpResults.ProblemHttpResult>;

namespace Ecom.Fraud.Cases;

/// <summary>The endpoints for listing and working on cases.</summary>
internal static class CaseEndpoints
{
    private const string Resource = "case";
    private const int MaxBulkSize = 100;

    public static void MapCases(this IEndpointRouteBuilder app)
    {
        var cases = app.MapGroup("/v1/cases").RequireScope(Scopes.Fraud);
        cases.MapGet("", GetCases)
            .WithParameter("identifier", IdentifierQuery.Description)
            .WithParameter("assigned", "Returns only the cases that have an assignee, or only those that have none.")
            .WithSummary("Lists cases in the order in which they were opened.");
        cases.MapPost("", OpenCase)
            .Audited()
            .WithSummary("Opens a case manually.")
            .WithDescription(
                "Alerts for the case's customer or device are added to it. It is safe to repeat the request with "
                + "the same caseId.");
        cases.MapGet("/{caseId:guid}", GetCase)
            .ProducesErrors(404)
            .WithSummary("Returns a case.");
        cases.MapGet("/{caseId:guid}/notes", GetCaseNotes)
            .ProducesErrors(404)
            .WithSummary("Lists the notes of a case, oldest first.");
        cases.MapGet("/{caseId:guid}/events", GetCaseEvents)
            .ProducesErrors(404)
            .WithSummary("Lists the history of a case, oldest first.");
        Map(cases, "notes", CaseAction.Note, "NoteCase", "Adds a note to a case.")
            .WithExample("""{"note": "The customer confirmed the order by phone."}""");
        Map(cases, "investigate", CaseAction.Investigate, "InvestigateCase", "Marks a case as being investigated.");
        Map(cases, "close", CaseAction.Close, "CloseCase", "Closes a case and its open alerts with an outcome.")
            .WithDescription("The outcomes confirmed_fraud and false_positive also label each payment.")
            .WithExample("""{"outcome": "confirmed_fraud", "version": 2}""");
        Map(cases, "reopen", CaseAction.Reopen, "ReopenCase", "Reopens a case.")
            .WithDescription("The alerts that were closed with the case are reopened too. A reason is required.")
            .WithExample("""{"reason": "A chargeback has arrived."}""");
        Map(cases, "assign", CaseAction.Assign, "AssignCase", "Assigns or unassigns a case.")
            .WithExample("""{"assignee": "analyst-1"}""");
        Map(cases, "lock", CaseAction.Lock, "LockCase", "Locks a case.")
            .WithDescription(
                "The lock lasts 30 minutes by default and at most 480. Until it ends, changes by other clients are "
                + "rejected with status 423.")
            .WithExample("""{"minutes": 30}""");
        Map(cases, "unlock", CaseAction.Unlock, "UnlockCase", "Unlocks a case.");
        Map(cases, "snooze", CaseAction.Snooze, "SnoozeCase",
            "Snoozes a case until a given time, or until it becomes more severe.")
            .WithExample("""{"until": "2030-03-08T09:00:00Z"}""");
        cases.MapPost("/{caseId:guid}/merge", MergeCases)
            .Audited()
            .ProducesErrors(404, 409, 412, 423)
            .WithSummary("Merges other cases into this one, with their alerts and notes.");
        cases.MapPost("/bulk", ChangeCases)
            .Audited()
            .WithSummary("Applies one action to up to 100 cases.")
            .WithDescription(
                "In the request, action names an operation such as close, with holds the body of that operation, "
                + "and cases lists the ids and versions. The response has a separate result for each case.");
    }

    private static RouteHandlerBuilder Map(
        RouteGroupBuilder cases, string path, string action, string name, string summary) =>
        cases.MapPost(
            $"/{{caseId:guid}}/{path}",
            (
                Guid caseId, CaseRequest? body, CaseStore store, TimeProvider clock, HttpContext http,
                CancellationToken cancellation) =>
                ApplyAsync(caseId, action, body ?? new CaseRequest(), store, clock, http, cancellation))
            .WithName(name)
            .Audited()
            .ProducesErrors(404, 409, 412, 423)
            .WithSummary(summary);

    private static async Task<Results<Ok<Page<Case>>, ValidationProblem>> GetCases(
        CaseStore cases,
        [AsParameters] PositionPaging paging,
        CancellationToken cancellation,
        string? state = null,
        string? severity = null,
        string? assignee = null,
        bool? assigned = null,
        string? identifier = null,
        string? customer = null,
        string? device = null,
        bool? snoozed = null,
        bool? overdue = null,
        int limit = 50)
    {
        var problems = Paging.Validate(limit);
        if (state is not null && !CaseState.All.Contains(state))
        {
            problems[nameof(state)] = [$"One of: {string.Join(", ", CaseState.All)}."];
        }

        var filter = new CaseFilter
        {
            State = state,
            Severity = ListFilter.Parse<FraudSeverity>(severity, nameof(severity), problems),
            Assignee = assignee,
            Assigned = assigned,
            Identifier = identifier,
            Customer = CleanText.ForLookup(customer),
            Device = CleanText.ForLookup(device),
            Snoozed = snoozed,
            Overdue = overdue,
        };
        if (problems.Count > 0)
        {
            return ApiErrors.Invalid(problems);
        }

        var found = await cases.ListAsync(filter, paging.Position, limit, cancellation);
        return TypedResults.Ok(paging.Page(found, limit, one => one.Position));
    }

    private static async Task<Results<Created<Case>, Ok<Case>, ValidationProblem>> OpenCase(
        OpenCaseRequest body, CaseStore cases, HttpContext http, CancellationToken cancellation)
    {
        if (body.Validate() is { Count: > 0 } problems)
        {
            return ApiErrors.Invalid(problems);
        }

        var (opened, isNew) = await cases.OpenAsync(body, http.User.Identity!.Name!, cancellation);
        http.Response.Headers.ETag = $"\"{opened.Version}\"";
        return isNew
            ? TypedResults.Created($"/v1/cases/{opened.CaseId}", opened)
            : TypedResults.Ok(opened);
    }

    private static async Task<Results<Ok<Case>, ProblemHttpResult>> GetCase(
        Guid caseId, CaseStore cases, HttpResponse response, CancellationToken cancellation)
    {
        if (await cases.FindAsync(caseId, cancellation) is not { } found)
        {
            return ChangeResponses.NotFound(Resource);
        }

        response.Headers.ETag = $"\"{found.Version}\"";
        return TypedResults.Ok(found);
    }

    private static async Task<Results<Ok<Page<CaseNote>>, ValidationProblem, ProblemHttpResult>> GetCaseNotes(
        Guid caseId,
        CaseStore cases,
        [AsParameters] PositionPaging paging,
        CancellationToken cancellation,
        int limit = 100)
    {
        if (Paging.Validate(limit) is { Count: > 0 } problems)
        {
            return ApiErrors.Invalid(problems);
        }

        var found = await cases.ListNotesAsync(caseId, paging.Position, limit, cancellation);
        return found.Count == 0 && await cases.FindAsync(caseId, cancellation) is null
            ? ChangeResponses.NotFound(Resource)
            : TypedResults.Ok(paging.Page(found, limit, one => one.Position));
    }

    private static async Task<Results<Ok<Page<EventResponse>>, ValidationProblem, ProblemHttpResult>> GetCaseEvents(
        Guid caseId,
        CaseStore cases,
        EventLogStore events,
        [AsParameters] PositionPaging paging,
        CancellationToken cancellation,
        int limit = 100)
    {
        if (Paging.Validate(limit) is { Count: > 0 } problems)
        {
            return ApiErrors.Invalid(problems);
        }

        if (await cases.FindAsync(caseId, cancellation) is null)
        {
            return ChangeResponses.NotFound(Resource);
        }

        var found = await events.ListForCaseAsync(caseId, paging.Position, limit, cancellation);
        return TypedResults.Ok(paging.Page([.. found.Select(EventResponse.From)], limit, one => one.Position));
    }

    private static async Task<Changed> ApplyAsync(
        Guid caseId,
        string action,
        CaseRequest body,
        CaseStore cases,
        TimeProvider clock,
        HttpContext http,
        CancellationToken cancellation)
    {
        var (command, problems) = body.ToCommand(action, clock.GetUtcNow());
        if (command is null)
        {
            return ApiErrors.Invalid(problems);
        }

        if (ExpectedVersion.From(http.Request, body.Version) is not { } expected)
        {
            return ChangeResponses.InvalidVersion();
        }

        var change = await cases.ApplyAsync(caseId, command, expected, http.User.Identity!.Name!, cancellation);
        return change.ToResponse(expected, one => one.Version, Resource, http.Response);
    }

    private static async Task<Changed> MergeCases(
        Guid caseId, MergeRequest body, CaseStore cases, HttpContext http, CancellationToken cancellation)
    {
        if (body.Cases is not { Count: >= 1 and <= MaxBulkSize } others
            || others.Contains(caseId) || others.Distinct().Count() != others.Count)
        {
            return ApiErrors.Invalid(
                "cases", $"Required: 1 to {MaxBulkSize} different cases, not including the target case.");
        }

        if (ExpectedVersion.From(http.Request, body.Version) is not { } expected)
        {
            return ChangeResponses.InvalidVersion();
        }

        var change = await cases.MergeAsync(caseId, others, expected, http.User.Identity!.Name!, cancellation);
        return change.ToResponse(expected, one => one.Version, Resource, http.Response);
    }

    private static async Task<Results<Ok<IReadOnlyList<BulkItem>>, ValidationProblem>> ChangeCases(
        BulkRequest body, CaseStore cases, TimeProvider clock, HttpContext http, CancellationToken cancellation)
    {
        if (body.Action is null || !CaseAction.Bulk.Contains(body.Action))
        {
            return ApiErrors.Invalid("action", $"Required: one of {string.Join(", ", CaseAction.Bulk)}.");
        }

        if (body.Cases is not { Count: >= 1 and <= MaxBulkSize } requested || requested.Contains(null))
        {
            return ApiErrors.Invalid("cases", $"Required: 1 to {MaxBulkSize} cases, none of them null.");
        }

        var (command, problems) = (body.With ?? new CaseRequest()).ToCommand(body.Action, clock.GetUtcNow());
        if (command is null)
        {
            return ApiErrors.Invalid(
                problems.ToDictionary(pair => $"with.{pair.Key}", pair => pair.Value));
        }

        var items = new List<BulkItem>();
        foreach (var one in requested.OfType<BulkCase>())
        {
            var own = command with { Payments = one.Payments ?? command.Payments };
            var change = await cases.ApplyAsync(
                one.CaseId, own, new ExpectedVersion(one.Version, false), http.User.Identity!.Name!, cancellation);
            items.Add(new BulkItem
            {
                CaseId = one.CaseId,
                Result = change.Result,
                Why = change.Why,
                Current = change.Current,
            });
        }

        return TypedResults.Ok<IReadOnlyList<BulkItem>>(items);
    }
}
