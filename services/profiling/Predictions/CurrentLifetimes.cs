using Ecom.Hosting.Jobs;

namespace Ecom.Profiling.Predictions;

/// <summary>Caches the lifetime models of the latest scoring run on each replica.</summary>
internal sealed class CurrentLifetimes(ScoredCustomerStore scored, ILogger<CurrentLifetimes> logger)
    : PollingCache("the lifetime models", TimeSpan.FromSeconds(1), logger)
{
    private volatile Scoring? _last;
    private volatile LifetimeModels? _models;

    /// <summary>The latest scoring run over all customers, or null before the first.</summary>
    public Scoring? Last => _last;

    /// <summary>The models, or null before the first scoring run and when there is too little data.</summary>
    public LifetimeModels? Models => _models;

    /// <summary>Replaces the cached models with those of a scoring run.</summary>
    public void Update(Scoring? scoring)
    {
        if (scoring?.ScoredAt != _last?.ScoredAt)
        {
            _models = scoring?.Lifetime is { } parameters ? LifetimeModels.FromParameters(parameters) : null;
        }

        _last = scoring;
    }

    protected override async Task RefreshAsync(CancellationToken cancellation) =>
        Update(await scored.ReadLastAsync(cancellation));
}
