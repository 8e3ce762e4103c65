using Ecom.Algorithms.Fraud;
using Ecom.Hosting.Jobs;
using Ecom.Shops;
using Ecom.Storage.Artefacts;

namespace Ecom.Fraud.Scoring;

/// <summary>Caches the champion, challenger and cost policy on each replica as one snapshot.</summary>
internal sealed partial class CurrentModels(
    ModelStore models,
    PolicyStore policies,
    ArtefactCache artefacts,
    Shop shop,
    ILogger<CurrentModels> logger)
    : PollingCache("the models", TimeSpan.FromSeconds(1), logger)
{
    /// <summary>The model's name in the training service.</summary>
    public const string Name = "fraud";

    private readonly LoadedModels _loaded = new(artefacts, shop);
    private volatile ModelsSnapshot? _snapshot;
    private string? _currency;

    public override IReadOnlyList<string> Tables => ["model_roles", "policies"];

    /// <summary>The current snapshot.</summary>
    public ModelsSnapshot Snapshot =>
        _snapshot ?? throw new InvalidOperationException("The models have not been loaded yet.");

    /// <summary>
    /// Applies the configured costs and loads the models before the first payment is assessed. A model that cannot be
    /// loaded does not delay startup: only rules are used until it loads.
    /// </summary>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await ApplyCostsAsync(cancellationToken);
        _snapshot = new ModelsSnapshot { Policy = await policies.ReadCurrentAsync(cancellationToken) };
        try
        {
            await RefreshAsync(cancellationToken);
        }
        catch (Exception error) when (error is HttpRequestException or InvalidDataException or IOException)
        {
            LogMissing(error.Message);
        }

        await base.StartAsync(cancellationToken);
    }

    /// <summary>Loads a version that is or was served.</summary>
    /// <returns>
    /// Null if the version was never served, or if its file is available neither locally nor from the training service.
    /// </returns>
    public async Task<ServedModel?> FindAsync(int version, CancellationToken cancellation)
    {
        try
        {
            return await models.FindAsync(version, cancellation) is { } stored
                ? await _loaded.LoadAsync(stored, cancellation)
                : null;
        }
        catch (Exception error) when (error is HttpRequestException or InvalidDataException or IOException)
        {
            LogLost(version, error.Message);
            return null;
        }
    }

    public override void Dispose()
    {
        _loaded.Dispose();
        base.Dispose();
    }

    // A version keeps serving until the next one is loaded.
    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        if (_currency != shop.BaseCurrency)
        {
            await ApplyCostsAsync(cancellation);
        }

        var policy = await policies.ReadCurrentAsync(cancellation);
        var roles = (await models.ReadRolesAsync(cancellation)).ToDictionary(role => role.Role, StringComparer.Ordinal);
        var champion = roles.GetValueOrDefault("champion");
        var challenger = roles.GetValueOrDefault("challenger");
        _snapshot = Snapshot with
        {
            Policy = policy,
            Fallback = champion?.SuspendedBecause ?? GetLoadingFallback(champion),
        };
        if (champion?.Version != Snapshot.Champion?.Version)
        {
            var served = champion is null ? null : await _loaded.LoadAsync(champion, cancellation);
            _snapshot = Snapshot with { Champion = served, Fallback = champion?.SuspendedBecause };
            LogServing("champion", served?.Version);
        }

        if (challenger?.Version != Snapshot.Challenger?.Version)
        {
            var served = challenger is null ? null : await _loaded.LoadAsync(challenger, cancellation);
            _snapshot = Snapshot with { Challenger = served };
            LogServing("challenger", challenger?.Version);
        }
    }

    // The default costs depend on the value of the shop's currency.
    private async Task ApplyCostsAsync(CancellationToken cancellation)
    {
        var currency = shop.BaseCurrency;
        await policies.ApplyConfigurationAsync(cancellation);
        _currency = currency;
    }

    // The previous version's suspension stays in effect until this version is loaded.
    private string? GetLoadingFallback(ModelRole? champion) =>
        champion is null || champion.Version == Snapshot.Champion?.Version ? null
        : Snapshot.Champion is null ? $"Version {champion.Version} of the model is not loaded."
        : Snapshot.Fallback;

    [LoggerMessage(Level = LogLevel.Information, Message = "{Role} is version {Version} of the model")]
    private partial void LogServing(string role, int? version);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Version {Version} of the model is not available: {Reason}")]
    private partial void LogLost(int version, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "No model is loaded yet, so only rules are used: {Reason}")]
    private partial void LogMissing(string reason);
}

/// <summary>Loads model versions from their files, one at a time, and caches them.</summary>
internal sealed class LoadedModels(ArtefactCache artefacts, Shop shop) : IDisposable
{
    private const int MaxLoaded = 16;
    private readonly SemaphoreSlim _loading = new(1, 1);
    private readonly Dictionary<int, ServedModel> _loaded = [];

    /// <summary>Returns a version from the cache, or loads it from its file.</summary>
    public async Task<ServedModel> LoadAsync(StoredModel stored, CancellationToken cancellation)
    {
        await _loading.WaitAsync(cancellation);
        try
        {
            if (!_loaded.TryGetValue(stored.Version, out var served))
            {
                if (_loaded.Count >= MaxLoaded)
                {
                    _loaded.Clear();
                }

                await using var stream = await artefacts.OpenAsync(
                    stored.ArtefactPath, stored.ArtefactSha256, cancellation);
                served = new ServedModel(stored.Version, FraudModel.Read(stream), shop.BaseCurrency);
                _loaded[stored.Version] = served;
            }

            return served;
        }
        finally
        {
            _loading.Release();
        }
    }

    public void Dispose() => _loading.Dispose();
}

/// <summary>A snapshot of the models and the cost policy.</summary>
internal sealed record ModelsSnapshot
{
    /// <summary>
    /// The model used together with the rules unless there is a <see cref="Fallback"/>. Null if there is none.
    /// </summary>
    public ServedModel? Champion { get; init; }

    /// <summary>The model that is scored without affecting decisions. Null if there is none.</summary>
    public ServedModel? Challenger { get; init; }

    /// <summary>The reason why only rules are used although there is a model. Null if there is no fallback.</summary>
    public string? Fallback { get; init; }

    public required CostPolicy Policy { get; init; }
}
