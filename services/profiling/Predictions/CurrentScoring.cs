using Ecom.Algorithms.Customers;
using Ecom.Hosting.Jobs;

namespace Ecom.Profiling.Predictions;

/// <summary>Caches the models of the latest scoring run on each replica.</summary>
internal sealed class CurrentScoring(ScoredCustomerStore scored, ILogger<CurrentScoring> logger)
    : PollingCache("the lifetime models", TimeSpan.FromSeconds(1), logger)
{
    private volatile Scoring? _last;

    public override IReadOnlyList<string> Tables => ["scorings"];

    /// <summary>The latest scoring run over all customers, or null before the first.</summary>
    public Scoring? Last => _last;

    public RepeatModel Repeats => _last?.RepeatModel ?? new RepeatModel();

    public FirstOrderModel FirstOrders => _last?.FirstOrderModel ?? FirstOrderModel.Prior;

    /// <summary>Replaces the cached models with those of a scoring run.</summary>
    public void Update(Scoring scoring) => _last = scoring;

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var before = _last;
        var stored = await scored.ReadLastAsync(cancellation);

        // A run that started during the read is newer.
        Interlocked.CompareExchange(ref _last, stored, before);
    }
}
