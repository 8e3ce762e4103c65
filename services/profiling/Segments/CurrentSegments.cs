using Ecom.Algorithms.Segmentation;
using Ecom.Hosting.Jobs;
using Ecom.Storage.Artefacts;

namespace Ecom.Profiling.Segments;

/// <summary>Caches the promoted segmentation on each replica.</summary>
internal sealed partial class CurrentSegments(
    SegmentStore store, ArtefactCache artefacts, ILogger<CurrentSegments> logger)
    : PollingCache("the segmentation", TimeSpan.FromSeconds(1), logger)
{
    private volatile ServedSegments? _served;

    public override IReadOnlyList<string> Tables => ["segment_models"];

    /// <summary>Null until the first segmentation is promoted.</summary>
    public ServedSegments? Served => _served;

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var current = await store.ReadCurrentAsync(cancellation);
        if (current is not null && current.ModelVersion != _served?.Version)
        {
            await using var stream = await artefacts.OpenAsync(
                current.ArtefactPath, current.ArtefactSha256, cancellation);
            _served = new ServedSegments(current.ModelVersion, SegmentModel.Read(stream));
            LogServing(current.ModelVersion, _served.Model.Segments.Count);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Serving segmentation {Version} with {Segments} segments")]
    private partial void LogServing(int version, int segments);
}

/// <summary>A segmentation with its version.</summary>
internal sealed record ServedSegments(int Version, SegmentModel Model);
