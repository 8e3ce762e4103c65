using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Lists.Content;

/// <summary>Holds the lists that need only the catalogue: similar products, search matches and new arrivals.</summary>
internal sealed class ContentLists(Catalogue catalogue, ListSettings settings)
{
    private const int MaxNewArrivals = 10_000;

    private volatile Entry?[] _entries = [];
    private volatile bool[] _isInModel = [];
    private volatile TermIndex _available = new([]);
    private volatile TermIndex _new = new([]);

    /// <summary>The new arrivals, newest first.</summary>
    public RankedProduct[] NewArrivals { get; private set; } = [];

    /// <summary>Whether any new product is unknown to the served model.</summary>
    public bool HasNew => _new.Texts.Length > 0;

    public Product? Find(string productId) => catalogue.Find(productId);

    public Product? Find(ulong hash) => catalogue.Find(hash);

    public bool IsInModel(Product product) =>
        (_isInModel, product.Group.Number) is var (all, number) && number < all.Length && all[number];

    /// <summary>Returns the products with the most similar category, texts, attributes and price, best first.</summary>
    public RankedProduct[] GetSimilar(Product product) => GetSimilar(product, _available);

    /// <summary>Like <see cref="GetSimilar(Product)"/>, among the new products that the model does not know.</summary>
    public RankedProduct[] GetSimilarNew(Product product) => GetSimilar(product, _new);

    public RankedProduct[] Search(ReadOnlySpan<uint> terms) => _available.Search(terms);

    public bool HasTerm(Product product, uint term) =>
        FindEntry(product.Group) is { } entry && entry.Text.Terms.Contains(term);

    /// <summary>Brings the lists up to date. Only one thread may call it at a time.</summary>
    public void Update(ServedModel? model, DateTimeOffset now)
    {
        var groups = catalogue.Groups;
        var entries = ReadTexts(groups);
        var known = Array.ConvertAll(model?.Products ?? [], product => product.Group.Number);
        var isInModel = new bool[catalogue.Count];
        Array.ForEach(known, number => isInModel[number] = true);

        var arrivals = new Arrivals(groups);
        var since = now.UtcDateTime.AddDays(-settings.NewArrivalDays);
        var builtAt = model?.Generation.CreatedAt.UtcDateTime;
        (Product Group, DateTime At)[] available =
        [
            .. groups.Where(group => group.IsAvailableAt(now) && !group.IsHidden)
                .Select(group => (group, arrivals.GetArrivedAt(group))),
        ];
        (_entries, _isInModel) = (entries, isInModel);
        _available = Index(_available, available.OrderBy(one => (one.Group.Rank, one.At)));
        _new = Index(_new, available
            .Where(one => !IsInModel(one.Group) && (one.At > since || Arrivals.GetReceivedAt(one.Group) > builtAt))
            .OrderByDescending(one => one.At));
        NewArrivals =
        [
            .. available.Where(one => one.At > since).OrderByDescending(one => one.At).ThenBy(one => one.Group.Rank)
                .Take(MaxNewArrivals).Select((one, at) => new RankedProduct(one.Group, 10f / (10 + at))),
        ];
    }

    // Only the groups that have changed are read again.
    private Entry?[] ReadTexts(Product[] groups)
    {
        var (entries, analyser) = (new Entry?[catalogue.Count], new ProductAnalyser());
        foreach (var group in groups)
        {
            var (old, facts, variants) = (FindEntry(group), group.Facts, group.Variants);
            entries[group.Number] = old is not null && old.Facts == facts && old.Variants == variants
                ? old
                : new Entry(facts, variants, ProductText.Create(group, old?.Text, analyser));
        }

        return entries;
    }

    private TermIndex Index(TermIndex old, IEnumerable<(Product Group, DateTime At)> products)
    {
        ProductText[] texts = [.. products.Select(one => FindEntry(one.Group)!.Text)];
        return texts.SequenceEqual(old.Texts) ? old : new TermIndex(texts);
    }

    // A product's page can be opened before the next update.
    private RankedProduct[] GetSimilar(Product product, TermIndex index) => product.Facts.Master is null
        ? []
        : index.GetSimilar(
            FindEntry(product.Group)?.Text ?? ProductText.Create(product.Group, null, new()), _available);

    private Entry? FindEntry(Product group) =>
        _entries is var all && group.Number < all.Length ? all[group.Number] : null;

    private sealed record Entry(ProductFacts Facts, Product[] Variants, ProductText Text);
}
