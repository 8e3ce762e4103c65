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
