using Ecom.Hosting.Jobs;

namespace Ecom.Recommendation.Products;

/// <summary>Applies changed products to the catalogue.</summary>
internal sealed class CatalogueLoader(CatalogueStore store, Catalogue catalogue, ILogger<CatalogueLoader> logger)
    : PollingCache("the catalogue", TimeSpan.FromMilliseconds(300), logger)
{
    private const int BatchSize = 2_000;

    // Changes can commit out of timestamp order, so each read looks back further than a transaction lasts.
    private static readonly TimeSpan _overlap = TimeSpan.FromSeconds(15);

    private DateTimeOffset _since = DateTimeOffset.UnixEpoch;

    public override IReadOnlyList<string> Tables => ["products"];

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        // Because reads overlap, most changes are seen more than once. Only the new ones are read in full.
        var (changes, now) = await store.ReadChangedAsync(_since, cancellation);
        var batches = changes.Where(change => catalogue.Find(change.ProductId)?.UpdatedAt != change.UpdatedAt)
            .OrderBy(change => change.ProductId, StringComparer.Ordinal)
            .Chunk(BatchSize);
        foreach (var batch in batches)
        {
            var ids = Array.ConvertAll(batch, change => change.ProductId);
            catalogue.Apply(await store.ReadAsync(ids, cancellation));
            foreach (var (id, updatedAt) in batch)
            {
                catalogue.Intern(id).UpdatedAt = updatedAt;
            }
        }

        _since = now - _overlap;
    }
}
