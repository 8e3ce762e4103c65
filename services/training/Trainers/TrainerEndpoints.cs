using System.Text.Json;
using Ecom.Hosting.Keys;

namespace Ecom.Training.Trainers;

/// <summary>Endpoints that list the available trainers.</summary>
internal static class TrainerEndpoints
{
    public static void MapTrainers(this IEndpointRouteBuilder app) =>
        app.MapGet("/v1/trainers", List)
            .RequireScope(Scopes.Read, Scopes.Ops, Scopes.View, Scopes.Models)
            .WithTags("Trainers")
            .WithName("ListTrainers")
            .WithSummary("Lists the trainers with their models and default options.");

    private static IEnumerable<TrainerResponse> List() => TrainerCatalogue.All.Select(trainer => new TrainerResponse
    {
        Name = trainer.Name,
        Model = trainer.Model,
        Metric = trainer.Metric,
        Source = trainer.Feed.Path,
        Baselines = trainer.Baselines,
        DefaultOptions = JsonSerializer.Deserialize<JsonElement>(trainer.ReadOptions(null).ToJson()),
    });
}

/// <summary>A trainer with its model, primary metric, baselines and default options.</summary>
internal sealed record TrainerResponse
{
    public required string Name { get; init; }

    /// <summary>The name of the model that it produces.</summary>
    public required string Model { get; init; }

    /// <summary>The metric by which versions are compared.</summary>
    public required string Metric { get; init; }

    public required string Source { get; init; }

    /// <summary>The simple methods that it is compared with.</summary>
    public required IReadOnlyList<string> Baselines { get; init; }

    /// <summary>The options that apply unless a run overrides them.</summary>
    public required JsonElement DefaultOptions { get; init; }
}
