using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Ecom.Training.Drift;
using Ecom.Training.Models;
using Ecom.Training.Tasks;
using Ecom.Training.Trainers;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Training.Monitoring;

/// <summary>Lists and starts the drift checks of a model.</summary>
internal static class MonitoringEndpoints
{
    public static void MapMonitoring(this IEndpointRouteBuilder app)
    {
        var checks = app.MapGroup("/v1/models/{name}/checks").WithTags("Models");
        checks.MapGet("/", ListAsync).RequireScope(Scopes.Read, Scopes.Ops, Scopes.View, Scopes.Models)
            .WithName("ListModelChecks")
            .WithParameter("weekly", "Whether to list each calendar week's comparison with the weeks before instead.")
            .ProducesErrors(404)
            .WithSummary("Lists a model's drift checks, newest first.")
            .WithDescription("The model name `demand` means the forecasts.");
        checks.MapPost("/", CheckAsync).RequireScope(Scopes.Ops, Scopes.Models)
            .WithName("CheckModel")
            .Audited()
            .ProducesErrors(404, 409, 503)
            .WithSummary("Checks a model's drift and live quality now.")
            .WithDescription("New drift starts a training run. Live quality appears among the model's `outcomes`.");
    }

    private static async Task<Results<Ok<IReadOnlyList<DriftResult>>, ValidationProblem, ProblemHttpResult>> ListAsync(
        string name,
        DriftStore checks,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        bool weekly = false,
        int limit = 50)
    {
        if (Paging.Validate(limit) is { Count: > 0 } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        if (!Exists(name))
        {
            return ModelEndpoints.UnknownModel(name);
        }

        var page = await checks.ListAsync(name, weekly, paging.Offset, limit, cancellation);
        return TypedResults.Ok(paging.Page(page, limit));
    }

    private static async Task<Results<Ok<DriftResult>, ProblemHttpResult>> CheckAsync(
        string name, ModelMonitor monitor, CancellationToken cancellation)
    {
        if (!Exists(name))
        {
            return ModelEndpoints.UnknownModel(name);
        }

        try
        {
            return await monitor.CheckAsync(name, withQuality: true, cancellation) is { } result
                ? TypedResults.Ok(result)
                : ApiErrors.Conflict(
                    "The model has no champion",
                    "Drift is measured against a champion's training data. Train or promote a version first.");
        }
        catch (Exception error) when (error is TrainingException or HttpRequestException)
        {
            return ApiErrors.Unavailable("The model could not be checked", error.Message);
        }
    }

    private static bool Exists(string model) =>
        model == DriftFeed.Demand || TrainerCatalogue.All.Any(trainer => trainer.Model == model);
}
