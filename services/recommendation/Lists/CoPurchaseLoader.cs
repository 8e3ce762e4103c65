using Ecom.Algorithms.Recommendation;
using Ecom.Hosting.Jobs;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Lists;

/// <summary>Reads the co-purchase counts when they change.</summary>
internal sealed class CoPurchaseLoader(BasketStore baskets, CoPurchaseLists lists, ILogger<CoPurchaseLoader> logger)
    : PollingCache("co-purchase lists", TimeSpan.FromSeconds(2), logger)
{
    private long _revision;

    public override IReadOnlyList<string> Tables => ["bought_together"];

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        if (await baskets.ReadCoPurchasesAsync(_revision, cancellation) is not { } newer)
        {
            return;
        }

        using var stream = new MemoryStream(newer.Model);
        lists.Replace((CoPurchase)RecommenderFormat.Read(stream));
        _revision = newer.Revision;
    }
}
