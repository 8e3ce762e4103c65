using Ecom.Recommendation.Cards;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Serving;

/// <summary>A product that can be shown, with its ranking signals.</summary>
internal struct Candidate
{
    public Product Product;

    /// <summary>The group or variant that the list named. <see cref="Product"/> is a variant of that group.</summary>
    public Product? Offered;

    /// <summary>The master data at the time of the request.</summary>
    public ProductFacts Facts;

    /// <summary>The product in the history or cart that is the reason for this candidate, or null.</summary>
    public Product? Because;

    /// <summary>The reason, if it does not follow from the source and <see cref="Because"/>.</summary>
    public ReasonKind? Reason;

    /// <summary>Baskets with both the product and <see cref="Because"/>; 0 where none were counted.</summary>
    public int Together;

    /// <summary>Baskets with <see cref="Because"/>.</summary>
    public int AnchorBaskets;

    /// <summary>The score from the source list, comparable only within that list.</summary>
    public float Score;

    /// <summary>
    /// The ranking key, highest first: an integer for the list (earlier lists are higher) plus a fraction for the
    /// position in it.
    /// </summary>
    public float Relevance;

    public ListSource Source;

    /// <summary>Whether the served model chose it.</summary>
    public bool IsFromModel;

    /// <summary>Whether visitors' events link a similar product with <see cref="Because"/>.</summary>
    public bool IsFromEvents;

    /// <summary>Whether it is one of the few most popular products.</summary>
    public bool IsPopular;

    /// <summary>Whether it has already been ranked.</summary>
    public bool IsTaken;

    /// <summary>The largest term of <see cref="Score"/>, if that is a sum.</summary>
    public float Strongest;

    /// <summary>The similarity to the closest product ranked before it, from 0 to 1.</summary>
    public float Similarity;

    /// <summary>How recently it was shown to the visitor, from 0 (not known to have been shown) to 1.</summary>
    public float Shown;

    /// <summary>
    /// The probability that it appears at its position. It is set once the candidate is in the response.
    /// </summary>
    public double Propensity;
}

/// <summary>
/// The candidates of one request, at most one per group, in retrieval order. Each thread reuses one instance, so a
/// request allocates nothing.
/// </summary>
internal sealed class Candidates
{
    [ThreadStatic]
    private static Candidates? _current;

    private Candidate[] _items = new Candidate[256];
    private int[] _stamps = [];
    private int[] _places = [];
    private int[] _buffer = [];
    private int _stamp;
    private Candidates? _part;

    public int Count { get; private set; }

    public Span<Candidate> Items => _items.AsSpan(0, Count);

    /// <summary>The products in the request and in the visitor's state. No other group can be excluded.</summary>
    public HashFilter Mentioned { get; private init; } = new();

    /// <summary>Returns the current thread's instance, cleared.</summary>
    /// <param name="products">The exclusive upper bound of product numbers.</param>
    public static Candidates Begin(int products)
    {
        var candidates = _current ??= new Candidates();
        candidates.Count = 0;
        candidates._stamp++;
        candidates.Mentioned.Clear();
        if (candidates._stamps.Length < products)
        {
            Array.Resize(ref candidates._stamps, products + 1_024);
            Array.Resize(ref candidates._places, products + 1_024);
        }

        return candidates;
    }

    /// <summary>Returns an empty collection for one source of the same request. The next call reuses it.</summary>
    public Candidates BeginPart()
    {
        _part ??= new Candidates { Mentioned = Mentioned };
        _part.Count = 0;
        _part._stamp++;
        return _part;
    }

    /// <summary>Returns space for indexes, which the next call overwrites.</summary>
    public Span<int> GetBuffer(int length) =>
        (_buffer.Length < length ? _buffer = new int[2 * length] : _buffer).AsSpan(0, length);

    /// <summary>Returns whether the product's group is a candidate.</summary>
    public bool IsKnown(Product product) => IndexOf(product) >= 0;

    /// <summary>Returns the index of the product's group in <see cref="Items"/>, or -1 if it is not there.</summary>
    public int IndexOf(Product product) =>
        product.Group.Number is var number && number < _stamps.Length && _stamps[number] == _stamp
            ? _places[number]
            : -1;

    /// <summary>Adds a product that is not known yet.</summary>
    public ref Candidate Add(Product product, ProductFacts facts)
    {
        if (Count == _items.Length)
        {
            Array.Resize(ref _items, _items.Length * 2);
        }

        Mark(product.Group, Count);
        ref var item = ref _items[Count++];

        // Filled in place, because copying a struct with references calls into the garbage collector.
        item = default;
        (item.Product, item.Facts, item.IsPopular) = (product, facts, product.IsPopular);
        return ref item;
    }

    private void Mark(Product product, int place)
    {
        // A product that became known after the request began.
        if (product.Number >= _stamps.Length)
        {
            Array.Resize(ref _stamps, product.Number + 1_024);
            Array.Resize(ref _places, product.Number + 1_024);
        }

        _stamps[product.Number] = _stamp;
        _places[product.Number] = place;
    }
}
