using Ecom.Algorithms.Customers;
using Ecom.Storage.Artefacts;

namespace Ecom.Profiling.Predictions;

/// <summary>Caches the promoted purchase models on each replica.</summary>
internal sealed class CurrentPurchases(
    PromotedModelStore store, ArtefactCache artefacts, ILogger<CurrentPurchases> logger)
    : PromotedModel<ServedPurchases>(
        "the purchase models", new("promoted_models", Model), TimeSpan.FromSeconds(1), store, artefacts, logger)
{
    public const string Model = "purchases";

    protected override ServedPurchases Read(int version, Stream artefact) =>
        new(version, PurchaseModels.Read(artefact));
}

/// <summary>Purchase models with their version.</summary>
internal sealed record ServedPurchases(int Version, PurchaseModels Models);
