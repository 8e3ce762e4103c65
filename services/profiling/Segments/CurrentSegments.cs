using Ecom.Algorithms.Segmentation;
using Ecom.Storage.Artefacts;

namespace Ecom.Profiling.Segments;

/// <summary>Caches the promoted segmentation on each replica.</summary>
/// <remarks>Customers are marked once it is loaded, because they would otherwise be refreshed without it.</remarks>
internal sealed class CurrentSegments(
    PromotedModelStore store, ArtefactCache artefacts, ILogger<CurrentSegments> logger)
    : PromotedModel<ServedSegments>(
        "the segmentation", new("segment_models"), TimeSpan.FromSeconds(1), store, artefacts, logger)
{
    protected override ServedSegments Read(int version, Stream artefact) => new(version, SegmentModel.Read(artefact));
}

/// <summary>A segmentation with its version.</summary>
internal sealed record ServedSegments(int Version, SegmentModel Model);
