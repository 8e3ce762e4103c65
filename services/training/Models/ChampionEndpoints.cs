using System.Security.Claims;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Ecom.Training.Tasks;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Training.Models;

/// <summary>Endpoints to read the champion and to promote or roll back versions manually.</summary>
internal static class ChampionEndpoints
{
    private const int MaxReasonLength = 1_000;

    public static void MapChampions(this IEndpointRouteBuilder app)
    {
        var model = app.MapGroup("/v1/models/{name}").WithTags("Champions");
        model.MapGet("/champion", GetAsync).RequireScope(Scopes.Read, Scopes.Ops, Scopes.View, Scopes.Models)
            .WithName("GetChampion")
            .ProducesErrors(404)
            .WithSummary("Returns a model's champion.")
            .WithDescription("The response contains the version, trainer, artefact path and checksum. Other services "
                + "poll this endpoint.");
        model.MapGet("/challenger", GetChallengerAsync)
            .RequireScope(Scopes.Read, Scopes.Ops, Scopes.View, Scopes.Models)
            .WithName("GetChallenger")
            .ProducesErrors(404)
            .WithSummary("Returns a model's challenger.")
            .WithDescription("The challenger is the newest version, unless that version was promoted. Services run it "
                + "in shadow mode.");
        model.MapPost("/promote", PromoteAsync).RequireScope(Scopes.Ops, Scopes.Models)
            .WithName("PromoteVersion")
            .Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Promotes a version to champion, regardless of its gate result.");
        model.MapPost("/rollback", RollBackAsync).RequireScope(Scopes.Ops, Scopes.Models)
            .WithName("RollBack")
            .Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Rolls back to an earlier champion, by default the previous one.");
    }

    private static async Task<Results<Ok<ChampionResponse>, ProblemHttpResult>> GetAsync(
        string name, ModelStore registry, CancellationToken cancellation) =>
        await registry.FindChampionAsync(name, cancellation) is { } champion
            ? TypedResults.Ok(ChampionResponse.From(champion))
            : ApiErrors.NotFound("No champion", $"No version of '{name}' is in service yet. POST /v1/runs trains one.");

    private static async Task<Results<Ok<ChampionResponse>, ProblemHttpResult>> GetChallengerAsync(
        string name, ModelStore registry, CancellationToken cancellation) =>
        await registry.FindChallengerAsync(name, cancellation) is { } challenger
            ? TypedResults.Ok(ChampionResponse.From(challenger))
            : ApiErrors.NotFound(
                "No challenger",
                $"No version of '{name}' is a challenger: the newest one was promoted, or none was "
                    + "trained yet.");

    private static async Task<Results<Ok<ChampionResponse>, ValidationProblem, ProblemHttpResult>> PromoteAsync(
        string name,
        PromoteRequest request,
        ChampionStore champions,
        ModelStore registry,
        ClaimsPrincipal user,
        CancellationToken cancellation)
    {
        if (IsInvalid(request.Reason))
        {
            return InvalidReason();
        }

        var change = await champions.PromoteAsync(
            name, request.Version, request.Immediate, ApiErrors.GetCallerName(user), request.Reason!, cancellation);
        return change is ChampionChange.Done
            ? TypedResults.Ok(ChampionResponse.From((await registry.FindChampionAsync(name, cancellation))!))
            : Reject(change, name, request.Version);
    }

    private static async Task<Results<Ok<ChampionResponse>, ValidationProblem, ProblemHttpResult>> RollBackAsync(
        string name,
        RollBackRequest request,
        ChampionStore champions,
        ModelStore registry,
        ClaimsPrincipal user,
        CancellationToken cancellation)
    {
        if (IsInvalid(request.Reason))
        {
            return InvalidReason();
        }

        var change = await champions.RollBackAsync(
            name, request.ToVersion, ApiErrors.GetCallerName(user), request.Reason!, cancellation);
        return change is ChampionChange.Done
            ? TypedResults.Ok(ChampionResponse.From((await registry.FindChampionAsync(name, cancellation))!))
            : Reject(change, name, request.ToVersion);
    }

    private static bool IsInvalid(string? reason) =>
        string.IsNullOrWhiteSpace(reason) || reason.Length > MaxReasonLength;

    private static ValidationProblem InvalidReason() => ApiErrors.Invalid(
        "reason", $"Give a reason of at most {MaxReasonLength} characters.");

    private static ProblemHttpResult Reject(ChampionChange change, string name, int? version) => change switch
    {
        ChampionChange.UnknownVersion => ModelEndpoints.UnknownVersion(name, version ?? 0),
        ChampionChange.AlreadyChampion => ApiErrors.Conflict("Already champion", $"Version {version} is champion now."),
        ChampionChange.NeverChampion => ApiErrors.Conflict(
            "Never champion", $"Version {version} was never champion: promote it if you want it."),
        ChampionChange.NoEarlierChampion => ApiErrors.Conflict(
            "No earlier champion", $"Model '{name}' has no champion before the present one."),
        _ => ApiErrors.Conflict(
            "The artefact is missing or damaged",
            "The version's file was deleted after its retention period, or does not have the checksum that was "
                + "registered. The champion stays."),
    };
}

/// <summary>The champion of a model, or its challenger.</summary>
internal sealed record ChampionResponse
{
    public required string Model { get; init; }

    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    /// <summary>The name of the training algorithm.</summary>
    public required string Trainer { get; init; }

    /// <summary>Path of the artefact under this service's address.</summary>
    public required string ArtefactPath { get; init; }

    /// <summary>SHA-256 of the artefact, lower-case hex.</summary>
    public required string ArtefactSha256 { get; init; }

    /// <summary>The size of the model file in bytes.</summary>
    public required long ArtefactBytes { get; init; }

    /// <summary>The weight of each event kind in a history, or null if all weights are 1.</summary>
    public IReadOnlyDictionary<string, double>? EventWeights { get; init; }

    public required DateTimeOffset TrainedAt { get; init; }

    public static ChampionResponse From(VersionRow row) => new()
    {
        Model = row.Model,
        Version = row.Version,
        Trainer = row.Trainer,
        ArtefactPath = ChampionStore.ArtefactPath(row.Model, row.Version),
        ArtefactSha256 = row.ArtefactSha256,
        ArtefactBytes = row.ArtefactBytes,
        EventWeights = TunedConfig.Read(row.Settled)?.EventWeights,
        TrainedAt = row.TrainedAt,
    };
}
