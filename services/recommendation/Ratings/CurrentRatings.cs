using Ecom.Algorithms.Recommendation;
using Ecom.Hosting.Jobs;
using Ecom.Storage.Artefacts;

namespace Ecom.Recommendation.Ratings;

/// <summary>Holds the promoted rating model in each replica's memory.</summary>
internal sealed partial class CurrentRatings(
    RatingStore store, ArtefactCache artefacts, ILogger<CurrentRatings> logger)
    : PollingCache("the rating model", TimeSpan.FromSeconds(2), logger)
{
    private volatile ServedRatings? _served;

    public override IReadOnlyList<string> Tables => ["rating_models"];

    /// <summary>The served model, or null until one has been promoted.</summary>
    public ServedRatings? Served => _served;

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var current = await store.ReadCurrentAsync(cancellation);
        if (current is not null && current.ModelVersion != _served?.Version)
        {
            await using var stream = await artefacts.OpenAsync(
                current.ArtefactPath, current.ArtefactSha256, cancellation);
            _served = new ServedRatings(current.ModelVersion, RatingModel.Read(stream));
            LogServing(current.ModelVersion);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Serving rating model {Version}")]
    private partial void LogServing(int version);
}

/// <summary>A rating model with its version.</summary>
internal sealed record ServedRatings(int Version, RatingModel Model);
