using System.Globalization;
using System.Security.Claims;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Ecom.Training.Trainers;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Training.Runs;

/// <summary>Starts, lists and cancels runs.</summary>
internal static class RunEndpoints
{
    private const int MaxLimit = 500;
    private const int MaxReasonLength = 1_000;

    public static void MapRuns(this IEndpointRouteBuilder app)
    {
        var runs = app.MapGroup("/v1/runs").WithTags("Runs");
        runs.MapPost("/", StartAsync).RequireScope(Scopes.Ops, Scopes.Models)
            .WithName("StartRun")
            .Audited()
            .WithSummary("Queues a training run.")
            .WithDescription("If `runId` already exists, that run is returned and no new run is queued.");
        runs.MapGet("/", ListAsync).RequireScope(Scopes.Read, Scopes.Ops, Scopes.View, Scopes.Models)
            .WithName("ListRuns")
            .WithParameter("state", "The state to filter by: queued, running, succeeded, failed or cancelled.")
            .WithParameter("sort", $"{RunStore.Sorts.Description} With it, {Paging.TotalHeader} states the total.")
            .WithSummary("Lists the training runs, newest first.");
        runs.MapGet("/{id:guid}", GetAsync).RequireScope(Scopes.Read, Scopes.Ops, Scopes.View, Scopes.Models)
            .WithName("GetRun")
            .ProducesErrors(404)
            .WithSummary("Returns a training run with its state, progress, log, data set and error.");
        runs.MapPost("/{id:guid}/cancel", CancelAsync).RequireScope(Scopes.Ops, Scopes.Models)
            .WithName("CancelRun")
            .Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Cancels a training run.")
            .WithDescription("A queued run is cancelled immediately. A running one is stopped within seconds.");
    }

    private static async Task<Results<Accepted<RunResponse>, Ok<RunResponse>, ValidationProblem>> StartAsync(
        StartRunRequest request, RunStore runs, ClaimsPrincipal user, CancellationToken cancellation)
    {
        var trainer = TrainerCatalogue.Find(request.Trainer ?? string.Empty);
        if (trainer is null)
        {
            return ApiErrors.Invalid("trainer", $"There is no trainer '{request.Trainer}'. Known: {TrainerCatalogue.Names}.");
        }

        if (request.Reason is { Length: > MaxReasonLength })
        {
            return ApiErrors.Invalid("reason", $"At most {MaxReasonLength} characters.");
        }

        if (request.IgnoreDataChecks && string.IsNullOrWhiteSpace(request.Reason))
        {
            return ApiErrors.Invalid("reason", "Say why the data checks should be ignored.");
        }

        string options;
        try
        {
            options = trainer.ReadOptions(request.Options).ToJson();
        }
        catch (TrainerOptionsException error)
        {
            return ApiErrors.Invalid(
                error.Errors.ToDictionary(pair => $"options.{pair.Key}", pair => pair.Value));
        }

        var run = new NewRun
        {
            RunId = request.RunId ?? Guid.NewGuid(),
            Trainer = trainer.Name,
            Model = trainer.Model,
            Reason = string.IsNullOrWhiteSpace(request.Reason) ? "manual" : request.Reason,
            RequestedBy = user.Identity?.Name ?? "unknown",
            Options = options,
            IgnoreDataChecks = request.IgnoreDataChecks,
        };
        var isNew = await runs.QueueAsync(run, cancellation);
        RunResponse response = (await runs.FindAsync(run.RunId, cancellation))!;
        return isNew ? TypedResults.Accepted($"/v1/runs/{run.RunId}", response) : TypedResults.Ok(response);
    }

    private static async Task<Results<Ok<RunPage>, ValidationProblem>> ListAsync(
        RunStore runs,
        [AsParameters] Paging paging,
        CancellationToken cancellation,
        string? state = null,
        string? trainer = null,
        string? sort = null,
        int limit = 50)
    {
        if (state is not null && !RunState.All.Contains(state))
        {
            return ApiErrors.Invalid("state", $"Must be one of {string.Join(", ", RunState.All)}.");
        }

        if (limit is < 1 or > MaxLimit)
        {
            return ApiErrors.Invalid("limit", $"Must be between 1 and {MaxLimit}.");
        }

        long position = 0;
        if (paging.Cursor is not null
            && !long.TryParse(paging.Cursor, NumberStyles.None, CultureInfo.InvariantCulture, out position))
        {
            return ApiErrors.Invalid("cursor", "Must be a value of next.");
        }

        IReadOnlyList<RunRow> rows;
        if (sort is null)
        {
            rows = await runs.ListAsync(state, trainer, paging.Cursor is null ? null : position, limit, cancellation);
        }
        else
        {
            (rows, var total) = await runs.ListSortedAsync(state, trainer, sort, position, limit, cancellation);
            paging.SetTotal(total);
        }

        return TypedResults.Ok(new RunPage
        {
            Runs = rows,
            Next = paging.LinkNext(rows, limit, row => sort is null ? row.Position : position + limit),
        });
    }

    private static async Task<Results<Ok<RunResponse>, ProblemHttpResult>> GetAsync(
        Guid id, RunStore runs, CancellationToken cancellation) =>
        await runs.FindAsync(id, cancellation) is { } run ? TypedResults.Ok<RunResponse>(run) : Unknown(id);

    private static async Task<Results<Ok<RunResponse>, ProblemHttpResult>> CancelAsync(
        Guid id, RunStore runs, CancellationToken cancellation)
    {
        if (await runs.CancelAsync(id, cancellation) is not { } run)
        {
            return Unknown(id);
        }

        return run.CancelRequested
            ? TypedResults.Ok<RunResponse>(run)
            : ApiErrors.Conflict("The run has ended", $"It is {run.State}; there is nothing to cancel.");
    }

    private static ProblemHttpResult Unknown(Guid id) => ApiErrors.NotFound(
        "No such run", $"There is no run {id}. GET /v1/runs lists them.");
}
