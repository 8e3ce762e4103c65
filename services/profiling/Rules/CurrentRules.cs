using Ecom.Algorithms.Association;
using Ecom.Profiling.Storage;
using Ecom.ServiceDefaults.Cleaning;
using Ecom.ServiceDefaults.Jobs;

namespace Ecom.Profiling.Rules;

/// <summary>The newest rules in memory with an index by product, followed every second by each replica.</summary>
internal sealed class CurrentRules(RuleStore store, ILogger<CurrentRules> logger)
    : Follower("the rules", TimeSpan.FromSeconds(1), logger)
{
    private volatile ServedRules _served = ServedRules.None;
    private bool _hasCatalogue;

    // Products of the mined rules that the catalogue lacks. Their rules are served once it has them.
    private string[] _unlisted = [];

    public ServedRules Served => _served;

    protected override async Task FollowAsync(CancellationToken cancellation)
    {
        var hasCatalogue = _hasCatalogue || await store.HasCatalogueAsync(cancellation);
        var isStale = hasCatalogue != _hasCatalogue
            || (_unlisted.Length > 0 && (await store.ReadProductsAsync(_unlisted, cancellation)).Count > 0);
        if (await store.ReadNewestAsync(isStale ? 0 : _served.RunId, cancellation) is { } newest)
        {
            _unlisted = [.. newest.Rules.SelectMany(FindUnlisted).Distinct()];
            _served = new ServedRules(
                newest.RunId, newest.Rules.Where(rule => !FindUnlisted(rule).Any()), newest.Products);

            IEnumerable<string> FindUnlisted(MinedRule rule) => hasCatalogue && rule.Between == RuleItems.Products
                ? rule.Antecedent.Append(rule.Consequent).Where(id => !newest.Products.ContainsKey(id))
                : [];
        }

        _hasCatalogue = hasCatalogue;
    }
}

/// <summary>The rules of one run.</summary>
internal sealed class ServedRules
{
    private readonly Dictionary<string, int> _indexes;
    private readonly Dictionary<AssociationRule, MinedRule> _mined;
    private readonly BasketCompletion _baskets;
    private readonly BasketCompletion _customers;
    private readonly ILookup<(string Between, string? Segment), MinedRule> _lists;
    private readonly IReadOnlyDictionary<string, RuleProduct> _products;

    public ServedRules(
        long runId, IEnumerable<MinedRule> rules, IReadOnlyDictionary<string, RuleProduct> products)
    {
        RunId = runId;
        _products = products;
        _lists = rules.ToLookup(rule => (rule.Between, rule.Segment));
        var shop = List(RuleItems.Products);
        _indexes = shop
            .SelectMany(rule => rule.Antecedent.Append(rule.Consequent))
            .Distinct()
            .Order(StringComparer.Ordinal)
            .Index()
            .ToDictionary(product => product.Item, product => product.Index);
        _mined = new Dictionary<AssociationRule, MinedRule>(ReferenceEqualityComparer.Instance);
        foreach (var rule in shop.Where(rule => rule.Source != RuleSource.Later))
        {
            _mined.Add(ToIndexes(rule), rule);
        }

        _baskets = Index(RuleSource.Exact, RuleSource.Pair);
        _customers = Index(RuleSource.Customers);

        BasketCompletion Index(params string[] sources) =>
            new([.. _mined.Where(rule => sources.Contains(rule.Value.Source)).Select(rule => rule.Key)]);
    }

    public static ServedRules None { get; } = new(0, [], new Dictionary<string, RuleProduct>());

    /// <summary>0 before a first run.</summary>
    public long RunId { get; }

    /// <summary>Whether a rule or the catalogue names the product.</summary>
    public bool Knows(string productId) => _indexes.ContainsKey(productId) || _products.ContainsKey(productId);

    /// <summary>Those of each source by confidence, then lift, but for pairs, which go by product.</summary>
    /// <param name="between">One of <see cref="RuleItems"/>.</param>
    /// <param name="segment">The segment whose baskets were counted; null for all.</param>
    public IEnumerable<MinedRule> List(string between, string? segment = null) => _lists[(between, segment)];

    /// <summary>
    /// The strongest rules that a basket fulfils, each for another product that is not in it. What customers buy at
    /// different times fills the places that baskets leave.
    /// </summary>
    public IReadOnlyList<MinedRule> Complete(IEnumerable<string> basket, int count)
    {
        var items = basket.Where(_indexes.ContainsKey).Select(product => _indexes[product]).ToArray();
        var found = _baskets.Complete(items, count);
        if (found.Count < count)
        {
            var more = _customers.Complete([.. items, .. found.Select(one => one.Item)], count - found.Count);
            found = [.. found, .. more];
        }

        return [.. found.Select(completion => _mined[completion.Rule])];
    }

    /// <summary>The names of a rule's items; of a product that the catalogue does not know, its id.</summary>
    public string NameOf(MinedRule rule, string id) => rule.Between == RuleItems.Categories
        ? CategoryPath.NameOf(id)
        : _products.GetValueOrDefault(id)?.Name ?? id;

    /// <summary>Those of some rules that name a category, or something in it.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="category">A <see cref="CategoryPath"/>, which may leave out its upper levels.</param>
    public IEnumerable<MinedRule> About(IEnumerable<MinedRule> rules, string category)
    {
        var known = new Dictionary<string, bool>();
        return rules.Where(rule => IsWithin(rule, rule.Consequent)
            || Array.Exists(rule.Antecedent, id => IsWithin(rule, id)));

        bool IsWithin(MinedRule rule, string id) => known.TryGetValue(id, out var isWithin)
            ? isWithin
            : known[id] = CategoryPath.ContainsLevels(
                rule.Between == RuleItems.Categories ? id : _products.GetValueOrDefault(id)?.Category ?? "", category);
    }

    private AssociationRule ToIndexes(MinedRule rule) => new()
    {
        Antecedent = [.. rule.Antecedent.Select(product => _indexes[product]).Order()],
        Consequent = _indexes[rule.Consequent],
        Count = rule.Baskets,
        AntecedentCount = rule.AntecedentBaskets,
        Support = rule.Support,
        Confidence = rule.Confidence,
        Lift = rule.Lift,
    };
}
