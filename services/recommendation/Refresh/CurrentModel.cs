using Ecom.Hosting.Jobs;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Rollouts;
using Ecom.Storage.Artefacts;
using Ecom.Storage.Redis;
using RefillCheck = Ecom.OnlineState.RefillCheck;

namespace Ecom.Recommendation.Refresh;

/// <summary>Holds the served generations and models in each replica's memory.</summary>
internal sealed partial class CurrentModel(
    GenerationStore generations,
    RolloutStore rollouts,
    RedisEpoch epochs,
    ArtefactCache artefacts,
    Catalogue catalogue,
    RefillCheck refill,
    ILogger<CurrentModel> logger)
    : PollingCache("the model", TimeSpan.FromSeconds(1), logger)
{
    private volatile ServedModel? _served;
    private volatile CandidateModel? _candidate;
    private volatile bool _isLost;

    public override IReadOnlyList<string> Tables => ["generations", "rollouts"];

    /// <summary>The served model, or null until a model has been promoted and its lists have been built.</summary>
    public ServedModel? Served => _served;

    /// <summary>The version that a share of visitors get, or null if no rollout runs or its lists are lost.</summary>
    public CandidateModel? Candidate => _candidate;

    /// <summary>Whether Redis lost some of the served lists, and they are being rebuilt.</summary>
    public bool IsLost => _isLost;

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var rollout = await rollouts.FindRunningAsync(cancellation);
        var tested = rollout is null ? null : await generations.ReadForRolloutAsync(rollout.Number, cancellation);
        var generation = await generations.ReadCurrentAsync(cancellation);
        if (await epochs.TryReadAsync() is { } epoch)
        {
            _isLost = generation is not null && generation.Epoch != CompactList.VersionedEpoch(epoch);
        }

        if (_isLost && generation is not null)
        {
            refill.Report((await generations.ReadRequestedAsync(cancellation))?.Visitors ?? 0, generation.Visitors);
        }
        else
        {
            refill.End();
        }

        // An ended rollout stops first, because loading a model can be slow or fail.
        ServedModel?[] loaded = [_served, _candidate?.Model];
        var isTesting = tested is not null && !_isLost
            && tested.Epoch == generation?.Epoch && rollout!.PreviousVersion == generation?.ModelVersion;
        if (!isTesting || _candidate?.Rollout.Number != rollout!.Number)
        {
            _candidate = null;
        }

        if (generation is not null)
        {
            _served = await LoadAsync(generation, loaded, cancellation);
        }

        if (isTesting)
        {
            _candidate = new CandidateModel(rollout!, await LoadAsync(tested!, loaded, cancellation));
        }
    }

    private async Task<ServedModel> LoadAsync(
        Generation generation, ServedModel?[] loaded, CancellationToken cancellation)
    {
        if (Array.Find(loaded, one => one?.Generation.Number == generation.Number) is { } same)
        {
            return same;
        }

        var model = Array.Find(loaded, one => one?.Generation.ArtefactSha256 == generation.ArtefactSha256)?.Model
            ?? await ModelLoader.LoadAsync(artefacts, generation, cancellation);
        LogServing(generation.ModelVersion, generation.Trainer, generation.Number);
        return new ServedModel(generation, model, [.. model.ProductIds.Select(catalogue.Intern)]);
    }

    [LoggerMessage(
        Level = LogLevel.Information, Message = "Serving model {Version} ({Trainer}), generation {Generation}")]
    private partial void LogServing(int version, string trainer, long generation);
}

/// <summary>A running rollout with the model of its new version.</summary>
internal sealed record CandidateModel(Rollout Rollout, ServedModel Model);
