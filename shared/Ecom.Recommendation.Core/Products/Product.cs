namespace Ecom.Recommendation.Products;

/// <summary>
/// A product in memory. One instance exists for the lifetime of the process, so lists can reference it and requests
/// need no lookup. Its master data is replaced when it changes.
/// </summary>
/// <param name="id">The shop's id.</param>
/// <param name="number">A dense index from 0, in the order in which this process first saw the products.</param>
internal sealed class Product(string id, int number)
{
    private volatile ProductFacts _facts = ProductFacts.Unknown(id);
    private readonly ulong _hash = IdHash.Compute(id);
    private volatile Product? _group;
    private volatile ulong[] _memberHashes = [];
    private volatile bool _isPopular;
    private volatile bool _representsGroup;
    private volatile int _rank = int.MaxValue;

    public string Id { get; } = id;

    public int Number { get; } = number;

    /// <summary>Represents the ID where the full text would be too long.</summary>
    public ulong Hash => _hash;

    /// <summary>Whether the shop has sent it. A parent that was not sent has the facts of a variant.</summary>
    public bool IsSent { get; set; }

    /// <summary>When the stored entry that <see cref="Facts"/> came from was last changed.</summary>
    public DateTime UpdatedAt { get; set; }

    /// <summary>The parent of a variant. Any other product is its own group.</summary>
    public Product Group
    {
        get => _group ?? this;
        set => _group = value;
    }

    /// <summary>A parent and all products under it. It is empty for any other product.</summary>
    public Product[] Members { get; private set; } = [];

    /// <summary>The members that can represent the group, by ID. The array is replaced whenever one changes.</summary>
    public Product[] Variants { get; private set; } = [];

    /// <summary>The variants that are listed and in stock, regardless of their availability dates.</summary>
    public Product[] ShowableVariants { get; private set; } = [];

    /// <summary>The hashes of a parent's members, or else only the product's own.</summary>
    public ReadOnlySpan<ulong> MemberHashes =>
        _memberHashes is { Length: > 0 } hashes ? hashes : new ReadOnlySpan<ulong>(in _hash);

    /// <summary>Whether the ID names one variant rather than a whole group.</summary>
    public bool IsVariant => _representsGroup && Group != this;

    /// <summary>The <see cref="TermBits"/> of all members that this group has had.</summary>
    public UInt128 Terms { get; set; }

    /// <summary>The recent visitors of a group, weighted as for popularity.</summary>
    public float Demand { get; set; }

    /// <summary>The recent orders of this very variant.</summary>
    public float Sales { get; set; }

    /// <summary>The ratings of all variants, or null if there are none. Only a group has them.</summary>
    public ProductRating? Rating { get; set; }

    /// <summary>The end of the day of this very product's first view or order, in UTC, or else the maximum.</summary>
    public DateTime FirstSeenAt { get; set; } = DateTime.MaxValue;

    /// <summary>Whether its group is one of the few most popular products.</summary>
    public bool IsPopular
    {
        get => Group._isPopular;
        set => _isPopular = value;
    }

    /// <summary>The number of groups that are more popular, or the maximum integer if there was no demand.</summary>
    public int Rank
    {
        get => Group._rank;
        set => _rank = value;
    }

    /// <summary>The current master data. Read it once per decision, because it can be replaced at any time.</summary>
    public ProductFacts Facts
    {
        get => _facts;
        set => _facts = value;
    }

    /// <summary>Returns whether the product, or any variant in its group, can be ordered at the given time.</summary>
    public bool IsAvailableAt(DateTimeOffset now)
    {
        var variants = Group.Variants;
        foreach (var variant in variants)
        {
            if (variant.Facts.CanBeSoldAt(now))
            {
                return true;
            }
        }

        return variants.Length == 0 && Facts.CanBeSoldAt(now);
    }

    /// <summary>Returns whether visitors may learn of it. Guessing an id must not reveal a draft.</summary>
    public bool IsPublishedAt(DateTimeOffset now)
    {
        foreach (var variant in Variants)
        {
            if (variant.Facts.IsPublishedAt(now))
            {
                return true;
            }
        }

        return Facts.IsPublishedAt(now);
    }

    /// <summary>Whether shoppers can find no variant of its group.</summary>
    public bool IsHidden => Group.Variants is { Length: > 0 } variants
        ? Array.TrueForAll(variants, variant => variant.Facts.IsHidden)
        : Facts.IsHidden;

    public void SetMembers(Product[] members, Product[] variants)
    {
        _memberHashes = members.Length == 0 ? [] : Array.ConvertAll(members, member => member.Hash);
        ShowableVariants = Array.FindAll(variants, variant => variant.Facts.CanBeShown);
        (Members, Variants) = (members, variants);
        var representatives = variants.ToHashSet();
        foreach (var member in members)
        {
            member._representsGroup = representatives.Contains(member);
        }
    }
}

/// <summary>A product's master data, with the values that requests need precomputed.</summary>
internal sealed class ProductFacts
{
    // Price bands are a third of an octave wide, so products in a band cost about the same.
    private const double BandsPerOctave = 3;

    private readonly long _until;

    private ProductFacts(string id, CatalogueProduct? master, bool isMissing = false)
    {
        Master = master;
        IsMissing = isMissing;
        CanBeSold = master?.CanBeSold ?? !isMissing;
        IsHidden = master is { Listed: false } or { Ancestry.AreListed: false };
        FromTicks = Math.Max(master?.AvailableFrom?.UtcTicks ?? 0, master?.Ancestry?.From?.UtcTicks ?? 0);
        _until = Math.Min(
            master?.AvailableUntil?.UtcTicks ?? long.MaxValue, master?.Ancestry?.Until?.UtcTicks ?? long.MaxValue);
        Brand = GetCode(master?.Brand);
        Category = GetCode(master?.Category);
        PriceBand = master?.Price is > 0 and var price ? (int)(Math.Log2(price) * BandsPerOctave) : -1;
    }

    /// <summary>The catalogue entry, or null if the shop never sent the product.</summary>
    public CatalogueProduct? Master { get; }

    /// <summary>Whether the shop has a catalogue and this product is not in it.</summary>
    public bool IsMissing { get; }

    /// <summary>Whether it can be ordered. In a shop without a catalogue, every product can.</summary>
    public bool CanBeSold { get; }

    /// <summary>Whether the catalogue has it, but shoppers cannot find it in the web shop.</summary>
    public bool IsHidden { get; }

    /// <summary>Whether it may be recommended, ignoring its availability dates.</summary>
    public bool CanBeShown => CanBeSold && !IsHidden;

    /// <summary>The start of its own and its parents' availability in UTC, or 0.</summary>
    public long FromTicks { get; }

    /// <summary>Returns whether it is active, listed and released, even if it is sold out.</summary>
    public bool IsPublishedAt(DateTimeOffset now) =>
        (Master?.Active ?? !IsMissing) && !IsHidden && now.UtcTicks >= FromTicks;

    /// <summary>
    /// Returns whether the product can be ordered at the given time, considering its availability dates.
    /// </summary>
    public bool CanBeSoldAt(DateTimeOffset now) => CanBeSold && now.UtcTicks >= FromTicks && now.UtcTicks < _until;

    /// <summary>Returns whether the product may be recommended at the given time.</summary>
    public bool CanBeShownAt(DateTimeOffset now) => !IsHidden && CanBeSoldAt(now);

    /// <summary>The <see cref="OptionCode"/> of each option and attribute of a variant.</summary>
    public int[] OptionCodes => field ??=
        Master is { GroupId: not null } master ? OptionCode.FromAll(master.Attributes) : [];

    /// <summary>Caches the search terms of this very variant, once a search has found its group.</summary>
    public uint[]? SearchTerms { get; set; }

    /// <summary>A hash of the brand, or 0 if it is unknown.</summary>
    public int Brand { get; }

    /// <summary>A hash of the category, or 0 if it is unknown.</summary>
    public int Category { get; }

    /// <summary>Equal for products that cost about the same; -1 if unknown.</summary>
    public int PriceBand { get; }

    public static ProductFacts Unknown(string id) => new(id, null);

    public static ProductFacts Missing(string id) => new(id, null, isMissing: true);

    public static ProductFacts From(CatalogueProduct master) => new(master.ProductId, master);

    /// <summary>
    /// Returns the similarity of two products from 0 to 1. Category has the most weight, then brand, then price.
    /// </summary>
    public float SimilarityTo(ProductFacts other) =>
        (Category != 0 && Category == other.Category ? 0.5f : 0)
        + (Brand != 0 && Brand == other.Brand ? 0.3f : 0)
        + (PriceBand >= 0 && PriceBand == other.PriceBand ? 0.2f : 0);

    private static int GetCode(string? text) => string.IsNullOrEmpty(text) ? 0 : (int)IdHash.Compute(text) | 1;
}

/// <summary>A hash of ids that is the same in every process: FNV-1a, 64 bits, mixed at the end.</summary>
internal static class IdHash
{
    private const ulong Start = 14695981039346656037;
    private const ulong Prime = 1099511628211;

    public static ulong Compute(ReadOnlySpan<char> id)
    {
        var hash = Start;
        foreach (var letter in id)
        {
            hash = (hash ^ letter) * Prime;
        }

        hash = (hash ^ (hash >> 33)) * 0xff51afd7ed558ccd;
        return hash ^ (hash >> 33);
    }
}
