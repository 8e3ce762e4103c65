using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Visitors;

/// <summary>
/// Tracks the last products shown to several thousand visitors in the past hour, in this replica's memory. It is
/// deliberately approximate, because it only demotes products and never excludes them.
/// </summary>
internal sealed class RecentlyShown(TimeProvider clock)
{
    private const int Visitors = 16_384;
    private const int ProductsPerVisitor = 32;
    private static readonly TimeSpan _retention = TimeSpan.FromHours(1);

    private readonly Entry?[] _entries = new Entry?[Visitors];

    /// <summary>Returns how recently a product was shown: 1 for just now, falling to 0 after an hour.</summary>
    public float GetRecency(string visitor, Product product)
    {
        if (FindEntry(visitor) is not { } entry || entry.Visitor != visitor)
        {
            return 0;
        }

        var at = entry.Products.AsSpan().IndexOf(product.Group.Number);
        return at < 0
            ? 0
            : (float)Math.Max(0, 1 - (clock.GetElapsedTime(entry.Times[at]) / _retention));
    }

    /// <summary>Records the products that a response showed.</summary>
    public void Add(string visitor, ReadOnlySpan<Product> shown)
    {
        var entry = FindEntry(visitor);
        if (entry?.Visitor != visitor)
        {
            entry = new Entry(visitor);
            Volatile.Write(ref _entries[GetSlot(visitor)], entry);
        }

        foreach (var product in shown)
        {
            entry.Add(product.Group.Number, clock.GetTimestamp());
        }
    }

    private Entry? FindEntry(string visitor) => Volatile.Read(ref _entries[GetSlot(visitor)]);

    private static int GetSlot(string visitor) => (int)(IdHash.Compute(visitor) % Visitors);

    // Accessed without a lock, so a concurrent request may see a slightly wrong time for a product. Copying the entry
    // for each response would create long-lived objects, which make garbage collection expensive.
    private sealed class Entry(string visitor)
    {
        private int _next;

        public string Visitor { get; } = visitor;

        public int[] Products { get; } = CreateEmpty();

        public long[] Times { get; } = new long[ProductsPerVisitor];

        public void Add(int product, long now)
        {
            var at = Products.AsSpan().IndexOf(product);
            if (at < 0)
            {
                at = _next;
                _next = (at + 1) % ProductsPerVisitor;
            }

            (Products[at], Times[at]) = (product, now);
        }

        private static int[] CreateEmpty()
        {
            var products = new int[ProductsPerVisitor];
            products.AsSpan().Fill(-1);
            return products;
        }
    }
}
