using Ecom.Contracts.Catalogue;

namespace Ecom.Analytics.Products;

/// <summary>Consecutive versions of a product that have the same price, cost and availability.</summary>
internal sealed record VersionRange(
    string ProductId,
    long Version,
    long LastVersion,
    DateTime ChangedAt,
    long? Price,
    long? Cost,
    bool? InStock,
    bool Active);

/// <summary>Reduces a product's versions to its changes, in any order of arrival.</summary>
internal sealed class ProductHistory(IEnumerable<VersionRange> stored)
{
    public List<VersionRange> Ranges { get; } = [.. stored.OrderBy(range => range.Version)];

    /// <summary>The time from which the added versions may have changed the cost of sales; otherwise null.</summary>
    public DateTime? CostChangedFrom { get; private set; }

    public void Add(ProductChanged product)
    {
        var index = Ranges.FindLastIndex(range => range.Version <= product.Version);
        var previous = Ranges.ElementAtOrDefault(index);
        if (previous?.LastVersion >= product.Version)
        {
            return;
        }

        var added = new VersionRange(
            product.ProductId,
            product.Version,
            product.Version,
            product.ChangedAt.UtcDateTime,
            product.Price?.BaseAmount,
            product.Cost?.BaseAmount,
            product.Stock is { } stock ? stock > 0 : null,
            product.Active);
        if (added.Cost is not null && added.Cost != previous?.Cost)
        {
            // The first known cost also applies to everything before it.
            var from = previous?.Cost is null ? DateTimeOffset.MinValue.UtcDateTime : added.ChangedAt;
            CostChangedFrom = CostChangedFrom < from ? CostChangedFrom : from;
        }

        Ranges.Insert(index + 1, added);
        JoinWithNext(index + 1);
        JoinWithNext(index);
    }

    // Equal ranges stay apart while a version between them is missing, because that one may differ.
    private void JoinWithNext(int index)
    {
        if (Ranges.ElementAtOrDefault(index) is { } one && Ranges.ElementAtOrDefault(index + 1) is { } next
            && (one.LastVersion + 1, one.Price, one.Cost, one.InStock, one.Active)
            == (next.Version, next.Price, next.Cost, next.InStock, next.Active))
        {
            Ranges[index] = one with { LastVersion = next.LastVersion };
            Ranges.RemoveAt(index + 1);
        }
    }
}
