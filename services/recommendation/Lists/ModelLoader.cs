using System.Text.Json;
using Ecom.Algorithms.Recommendation;
using Ecom.Storage.Artefacts;

namespace Ecom.Recommendation.Lists;

/// <summary>Loads the model of a generation.</summary>
internal static class ModelLoader
{
    /// <exception cref="InvalidDataException">The artefact is corrupt or of the wrong kind.</exception>
    public static async Task<ModelWithIds> LoadAsync(
        ArtefactCache artefacts, Generation generation, CancellationToken cancellation)
    {
        await using var stream = await artefacts.OpenAsync(
            generation.ArtefactPath, generation.ArtefactSha256, cancellation);
        var model = RecommenderFormat.Read(stream);
        var eventWeights = generation.EventWeights is { } weights
            ? JsonSerializer.Deserialize<Dictionary<string, double>>(weights)
            : null;
        return new ModelWithIds(model, eventWeights) { Mix = ShopMix.Read(stream, model.ItemIds.Count) };
    }
}
