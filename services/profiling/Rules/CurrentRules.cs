using Ecom.Hosting.Jobs;
using Ecom.Profiling.Algorithms.Association;
using Ecom.Shops.Cleaning;

namespace Ecom.Profiling.Rules;

/// <summary>Caches the latest association rules, indexed by product, on each replica.</summary>
internal sealed class CurrentRules(RuleStore store, ILogger<CurrentRules> logger)
    : PollingCache("the rules", TimeSpan.FromSeconds(1), logger)
{
    private volatile ServedRules _served = ServedRules.None;
    private long? _listingHash;

    // Products in mined rules that are not listed in the catalogue. Their rules are served once they are.
    private string[] _unlisted = [];

    public override IReadOnlyList<string> Tables => ["rule_runs", "products"];

    public ServedRules Served => _served;

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var listingHash = await store.FindListingHashAsync(cancellation);
        var hasCatalogue = listingHash is not null;
        var isStale = listingHash != _listingHash
            || (_unlisted.Length > 0 && (await store.ReadProductsAsync(_unlisted, cancellation)).Count > 0);
        if (await store.ReadNewestAsync(isStale ? 0 : _served.RunId, cancellation) is { } newest)
        {
            var listed = newest.Products.Values.SelectMany(one => new[] { one.ProductId, one.GroupId }).ToHashSet();
            _unlisted = [.. newest.Rules.SelectMany(FindUnlisted).Distinct()];
            _served = new ServedRules(
                newest.RunId, newest.Rules.Where(rule => !FindUnlisted(rule).Any()), newest.Products);

            IEnumerable<string> FindUnlisted(MinedRule rule) => hasCatalogue && rule.Between != RuleItems.Categories
                ? rule.Antecedent.Append(rule.Consequent).Where(id => !listed.Contains(id))
                : [];
        }

        _listingHash = listingHash;
    }
}

/// <summary>The rules of one mining run.</summary>
internal sealed class ServedRules
{
    private readonly Dictionary<string, int> _indexes;
    private readonly Dictionary<AssociationRule, MinedRule> _mined;
    private readonly BasketCompletion _baskets;
    private readonly BasketCompletion _customers;
    private readonly ILookup<(string Between, string? Segment), MinedRule> _lists;
    private readonly IReadOnlyDictionary<string, RuleProduct> _products;
    private readonly Dictionary<string, RuleProduct> _groups;

    public ServedRules(
        long runId, IEnumerable<MinedRule> rules, IReadOnlyDictionary<string, RuleProduct> products)
    {
        RunId = runId;
        _products = products;
        _groups = products.Values.Where(one => one.GroupId is not null).DistinctBy(one => one.GroupId)
            .ToDictionary(
                one => one.GroupId!,
                one => one with { Name = one.GroupName ?? products.GetValueOrDefault(one.GroupId!, one).Name });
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

    /// <summary>The id of the run, or 0 before the first run.</summary>
    public long RunId { get; }

    /// <summary>Returns whether the product appears in a rule or in the catalogue.</summary>
    public bool HasProduct(string productId) => _indexes.ContainsKey(productId) || _products.ContainsKey(productId);

    /// <summary>
    /// Returns the rules of each source ordered by confidence and then lift. Pair rules are ordered by product instead.
    /// </summary>
    /// <param name="between">One of <see cref="RuleItems"/>.</param>
    /// <param name="segment">The segment whose baskets were counted, or null for all baskets.</param>
    public IEnumerable<MinedRule> List(string between, string? segment = null) => _lists[(between, segment)];

    /// <summary>
    /// Returns the strongest rules that match a basket, each for a different product that is not in it. Rules from
    /// customers' purchase histories fill any remaining slots.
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

    /// <summary>Returns the name of a rule's item, or the id of a product that is not in the catalogue.</summary>
    public string GetName(MinedRule rule, string id) => rule.Between == RuleItems.Categories
        ? CategoryPath.GetName(id)
        : Find(rule, id)?.Name ?? id;

    /// <summary>Filters rules to those that involve a category or its contents.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="category">A <see cref="CategoryPath"/>, which may omit its upper levels.</param>
    public IEnumerable<MinedRule> InCategory(IEnumerable<MinedRule> rules, string category)
    {
        var known = new Dictionary<string, bool>();
        return rules.Where(rule => IsWithin(rule, rule.Consequent)
            || Array.Exists(rule.Antecedent, id => IsWithin(rule, id)));

        bool IsWithin(MinedRule rule, string id) => known.TryGetValue(id, out var isWithin)
            ? isWithin
            : known[id] = CategoryPath.ContainsLevels(
                rule.Between == RuleItems.Categories ? id : Find(rule, id)?.Category ?? "", category);
    }

    /// <summary>Returns the group of a product in a rule. Any other id is returned as it is.</summary>
    public string GetGroup(string id) => _products.GetValueOrDefault(id)?.GroupId ?? id;

    private RuleProduct? Find(MinedRule rule, string id) =>
        (rule.Between == RuleItems.Groups ? _groups.GetValueOrDefault(id) : null) ?? _products.GetValueOrDefault(id);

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
