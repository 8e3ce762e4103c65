using Ecom.Algorithms.Recommendation;
using Ecom.Storage.Artefacts;

namespace Ecom.Recommendation.Ratings;

/// <summary>Holds the promoted rating model in each replica's memory.</summary>
internal sealed class CurrentRatings(
    PromotedModelStore store, ArtefactCache artefacts, ILogger<CurrentRatings> logger)
    : PromotedModel<ServedRatings>(
        "the rating model", new("rating_models"), TimeSpan.FromSeconds(2), store, artefacts, logger)
{
    protected override ServedRatings Read(int version, Stream artefact) => new(version, RatingModel.Read(artefact));
}

/// <summary>A rating model with its version.</summary>
internal sealed record ServedRatings(int Version, RatingModel Model);
