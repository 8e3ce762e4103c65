using Ecom.Features.Payments;
using Ecom.Hosting.Jobs;

namespace Ecom.Fraud.Features;

/// <summary>Holds the shop's baselines in each replica's memory.</summary>
internal sealed class CurrentBaselines(BaselineStore store, ILogger<CurrentBaselines> logger)
    : PollingCache("the baselines", TimeSpan.FromSeconds(5), logger)
{
    public override IReadOnlyList<string> Tables => ["baselines"];

    public Baselines Value { get; private set; } = Baselines.Prior;

    protected override async Task RefreshAsync(CancellationToken cancellation) =>
        Value = await store.ReadAsync(cancellation);
}
