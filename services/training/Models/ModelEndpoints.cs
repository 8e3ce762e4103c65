using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Net.Http.Headers;

namespace Ecom.Training.Models;

/// <summary>Reads the registry: models, versions, artefacts.</summary>
internal static class ModelEndpoints
{
    private const int MaxMeasurements = 200;

    public static void MapModels(this IEndpointRouteBuilder app)
    {
        var models = app.MapGroup("/v1/models").WithTags("Models")
            .RequireScope(Scopes.Read, Scopes.Ops, Scopes.View, Scopes.Models);
        models.MapGet("/", ListAsync).WithName("ListModels")
            .WithSummary("Lists the models with their champion and challenger.");
        models.MapGet("/{name}", GetAsync).WithName("GetModel")
            .ProducesErrors(404)
            .WithSummary("Returns a model with its champion, challenger, promotion history and live quality.");
        models.MapGet("/{name}/versions", ListVersionsAsync).WithName("ListVersions")
            .ProducesErrors(404)
            .WithSummary("Lists a model's versions with their metrics and gate results, newest first.");
        models.MapGet("/{name}/versions/{version:int}", GetVersionAsync).WithName("GetVersion")
            .ProducesErrors(404)
            .WithSummary("Returns a version of a model.");

        // An artefact can contain the ids of customers.
        app.MapGet("/v1/models/{name}/versions/{version:int}/artefact", DownloadAsync).WithName("DownloadArtefact")
            .WithTags("Models")
            .RequireScope(Scopes.Read, Scopes.Ops)
            .Produces<Stream>(contentType: "application/octet-stream")
            .ProducesErrors(404, 410, 500)
            .WithSummary("Downloads the artefact of a model version.")
            .WithDescription("The ETag is the SHA-256 checksum of the file.");
    }

    public static ProblemHttpResult UnknownModel(string name) => ApiErrors.NotFound(
        "No such model", $"There is no model '{name}' yet. GET /v1/trainers says which trainer makes which model.");

    public static ProblemHttpResult UnknownVersion(string name, int version) => ApiErrors.NotFound(
        "No such version", $"Model '{name}' has no version {version}. GET /v1/models/{name}/versions lists them.");

    private static async Task<IReadOnlyList<ModelRow>> ListAsync(
        ModelStore registry, CancellationToken cancellation) => await registry.ListModelsAsync(cancellation);

    private static async Task<Results<Ok<ModelResponse>, ProblemHttpResult>> GetAsync(
        string name, ModelStore registry, CancellationToken cancellation)
    {
        if (await registry.FindModelAsync(name, cancellation) is not { } model)
        {
            return UnknownModel(name);
        }

        return TypedResults.Ok(new ModelResponse
        {
            Name = model.Name,
            LastVersion = model.LastVersion,
            Champion = model.Champion,
            Challenger = model.Challenger,
            StoppedRunId = model.StoppedRunId,
            Promotions = await registry.ListPromotionsAsync(name, cancellation),
            Outcomes = await registry.ListOutcomesAsync(name, MaxMeasurements, cancellation),
        });
    }

    private static async Task<Results<Ok<IEnumerable<VersionResponse>>, ProblemHttpResult>> ListVersionsAsync(
        string name, ModelStore registry, CancellationToken cancellation)
    {
        if (await registry.FindModelAsync(name, cancellation) is null)
        {
            return UnknownModel(name);
        }

        var versions = await registry.ListVersionsAsync(name, cancellation);
        return TypedResults.Ok(versions.Select(ModelResponses.From));
    }

    private static async Task<Results<Ok<VersionResponse>, ProblemHttpResult>> GetVersionAsync(
        string name, int version, ModelStore registry, CancellationToken cancellation) =>
        await registry.FindAsync(name, version, cancellation) is { } row
            ? TypedResults.Ok(ModelResponses.From(row))
            : UnknownVersion(name, version);

    private static async Task<Results<FileStreamHttpResult, ProblemHttpResult>> DownloadAsync(
        string name, int version, ModelStore registry, ArtefactStore artefacts, CancellationToken cancellation)
    {
        if (await registry.FindAsync(name, version, cancellation) is not { } row)
        {
            return UnknownVersion(name, version);
        }

        if (await artefacts.IsExpiredAsync(row, cancellation))
        {
            return ApiErrors.Create(
                StatusCodes.Status410Gone, null, "The artefact was deleted after its retention period");
        }

        return await artefacts.OpenAsync(row, cancellation) is { } stream
            ? TypedResults.Stream(
                stream,
                "application/octet-stream",
                $"{name}-{version}.bin",
                row.TrainedAt,
                new EntityTagHeaderValue($"\"{row.ArtefactSha256}\""),
                enableRangeProcessing: true)
            : ApiErrors.Create(
                StatusCodes.Status500InternalServerError,
                $"The file of {name} version {version} does not have the checksum that was registered. "
                    + "Restore it, or roll back to another version.",
                "The artefact is missing or damaged");
    }
}
