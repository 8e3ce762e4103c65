using System.Collections.Concurrent;

namespace Ecom.Recommendation.Products;

/// <summary>An in-memory cache of all products and their groups.</summary>
internal sealed class Catalogue
{
    private readonly ConcurrentDictionary<string, Product> _products = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<ulong, Product> _byHash = [];
    private readonly Lock _adding = new();
    private volatile Product[] _sent = [];
    private volatile Product[] _groups = [];
    private volatile int _version;
    private volatile int _groupingVersion;
    private int _count;

    public CatalogueTerms Terms { get; } = new();

    /// <summary>The shop's base currency, or null until a product has a price.</summary>
    public string? Currency { get; private set; }

    /// <summary>The exclusive upper bound of product numbers.</summary>
    public int Count => Volatile.Read(ref _count);

    /// <summary>The shop's products, ordered by ID. Their facts indicate whether each can be shown now.</summary>
    public Product[] Sent => _sent;

    /// <summary>The parents of variants and the products without variants, ordered by ID.</summary>
    public Product[] Groups => _groups;

    /// <summary>The groups that had demand, in the order of their <see cref="Product.Rank"/>.</summary>
    public Product[] Ranked { get; set; } = [];

    /// <summary>Increases when any product changes.</summary>
    public int Version => _version;

    /// <summary>Increases when a product joins or leaves a group.</summary>
    public int GroupingVersion => _groupingVersion;

    /// <summary>Increases when a product is hidden from shoppers, or listed again.</summary>
    public int ListingVersion { get; private set; }

    /// <summary>Returns a product or a parent, or null if it is not in the catalogue, a model or a list.</summary>
    public Product? Find(string productId) => _products.GetValueOrDefault(productId);

    /// <summary>Returns the product with the given ID hash, or null if it is unknown.</summary>
    public Product? Find(ulong hash) => _byHash.GetValueOrDefault(hash);

    /// <summary>Returns the ID of a variant's parent. Any other ID is returned as it is.</summary>
    public string GetGroupId(string productId) => Find(productId)?.Group.Id ?? productId;

    /// <summary>Whether a product may be shown.</summary>
    public bool CanBeShown(string productId) => Find(productId)?.Facts.CanBeShown ?? (_sent.Length == 0);

    /// <summary>Returns the product with the given ID, adding it if it is unknown.</summary>
    public Product Intern(string productId)
    {
        if (_products.TryGetValue(productId, out var known))
        {
            return known;
        }

        lock (_adding)
        {
            if (!_products.TryGetValue(productId, out known))
            {
                known = new Product(productId, _count);
                if (_sent.Length > 0)
                {
                    known.Facts = ProductFacts.Missing(productId);
                }

                Volatile.Write(ref _count, _count + 1);
                _products[productId] = known;
                _byHash[known.Hash] = known;
            }

            return known;
        }
    }

    /// <summary>Adds or replaces products. Only one thread may call it at a time.</summary>
    public void Apply(IReadOnlyList<CatalogueProduct> masters)
    {
        var (changed, strings) = (new List<Product>(), new HashSet<string>(StringComparer.Ordinal));
        var isRelisted = false;
        foreach (var master in masters)
        {
            var product = Intern(master.ProductId);
            Terms.Replace(product.IsSent ? product.Facts.Master : null, master);
            isRelisted |= master.Listed != (product.Facts.Master?.Listed ?? true);
            product.Facts = ProductFacts.From(ShareStrings(master, product, strings));
            Currency = master.Currency ?? Currency;
            product.IsSent = true;
            changed.Add(product);
        }

        var (affected, isRegrouped) = Grouping.Update(changed, this);
        _groups = SortedProducts.Update(
            _groups, affected, product => product.Group == product && product.Facts.Master is not null);
        SetSent(SortedProducts.Update(_sent, changed, _ => true));
        ListingVersion += isRelisted ? 1 : 0;
        _groupingVersion += isRegrouped ? 1 : 0;
        Interlocked.Increment(ref _version);
    }

    /// <summary>Replaces all ratings. Those of variants are added up for their group.</summary>
    public void SetRatings(IEnumerable<(string ProductId, int Count, double Sum)> totals)
    {
        var ratings = totals.GroupBy(one => GetGroupId(one.ProductId)).ToDictionary(
            all => all.Key, all => new ProductRating(all.Sum(one => one.Count), all.Sum(one => one.Sum)));
        foreach (var (id, product) in _products)
        {
            if (ratings.GetValueOrDefault(id) is var rating && rating != product.Rating)
            {
                product.Rating = rating;
                Interlocked.Increment(ref _version);
            }
        }
    }

    /// <summary>Sets <see cref="Product.FirstSeenAt"/> of the products that are known.</summary>
    public void SetFirstSeen(IEnumerable<(string ProductId, DateTime At)> times)
    {
        foreach (var (id, at) in times)
        {
            if (Find(id) is { } product && product.FirstSeenAt != at)
            {
                product.FirstSeenAt = at;
                Interlocked.Increment(ref _version);
            }
        }
    }

    // Variants repeat most of their text. The pool lasts for one batch, so it never holds on to outdated values.
    private static CatalogueProduct ShareStrings(CatalogueProduct master, Product product, HashSet<string> pool)
    {
        return master with
        {
            ProductId = product.Id,
            Owner = product,
            Ancestry = product.Facts.Master?.Ancestry,
            Name = Share(master.Name)!,
            Brand = Share(master.Brand),
            Category = Share(master.Category),
            Currency = Share(master.Currency),
            GroupId = Share(master.GroupId),
            GroupName = Share(master.GroupName),
            Url = Share(master.Url),
            ImageUrl = Share(master.ImageUrl),
            OtherCategories = [.. master.OtherCategories.Select(one => Share(one)!)],
            Attributes = [.. master.Attributes.Select(one => Share(one)!)],
        };

        string? Share(string? text) =>
            text is not null && !pool.Add(text) && pool.TryGetValue(text, out var shared) ? shared : text;
    }

    // Once the catalogue has a product, products known only from events or models are no longer shown.
    private void SetSent(Product[] sent)
    {
        lock (_adding)
        {
            if (_sent.Length == 0 && sent.Length > 0)
            {
                foreach (var product in _products.Values.Where(product => product.Facts.Master is null))
                {
                    product.Facts = ProductFacts.Missing(product.Id);
                }
            }

            _sent = sent;
        }
    }
}
