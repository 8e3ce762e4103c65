using Ecom.Algorithms.Customers;
using Ecom.Hosting.Jobs;
using Ecom.Storage.Artefacts;

namespace Ecom.Profiling.Predictions;

/// <summary>Caches the promoted purchase models on each replica.</summary>
internal sealed partial class CurrentPurchases(
    PredictionStore store, ArtefactCache artefacts, ILogger<CurrentPurchases> logger)
    : PollingCache("the purchase models", TimeSpan.FromSeconds(1), logger)
{
    public const string Model = "purchases";

    private volatile ServedPurchases? _served;

    public override IReadOnlyList<string> Tables => ["promoted_models"];

    /// <summary>Null until the first models are promoted.</summary>
    public ServedPurchases? Served => _served;

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var current = await store.ReadCurrentAsync(Model, cancellation);
        if (current is not null && current.ModelVersion != _served?.Version)
        {
            await using var stream = await artefacts.OpenAsync(
                current.ArtefactPath, current.ArtefactSha256, cancellation);
            _served = new ServedPurchases(current.ModelVersion, PurchaseModels.Read(stream));
            LogServing(current.ModelVersion);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Serving purchase models {Version}")]
    private partial void LogServing(int version);
}

/// <summary>Purchase models with their version.</summary>
internal sealed record ServedPurchases(int Version, PurchaseModels Models);
