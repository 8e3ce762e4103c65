using System.Buffers.Text;
using System.Runtime.InteropServices;
using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Rules;

namespace Ecom.Recommendation.Requests;

/// <summary>A validated recommendation request.</summary>
internal sealed record RecommendationRequest
{
    public required Placement Placement { get; init; }

    /// <summary>The business rules that apply to the placement.</summary>
    public RuleSet Rules { get; init; } = RuleSet.None;

    /// <summary>The experiment arm that provides the placement, or null outside experiments.</summary>
    public Arm? Arm { get; init; }

    /// <summary>The randomisation unit, or null outside experiments and rollouts.</summary>
    public long? Unit { get; init; }

    /// <summary>The visitor's group in the running rollout, or null if they take no part in one.</summary>
    public RolloutGroup? Rollout { get; init; }

    /// <summary>The visitor's side of the control group, or null if there is no group or no visitor.</summary>
    public Exposure? ControlExposure { get; init; }

    public bool IsInControlGroup => ControlExposure is { Arm: 0 };

    /// <summary>Whether the visitor is in a control group that gets no recommendations.</summary>
    public bool IsWithheld { get; init; }

    /// <summary>The groups in a batch's earlier placements, which are skipped. The response adds its own.</summary>
    public HashSet<Product>? OnPage { get; init; }

    /// <summary>The groups that similar products leave to a list of products bought together, or null.</summary>
    public HashSet<Product>? Reserved { get; init; }

    public required string? CustomerId { get; init; }

    public required string? AnonymousId { get; init; }

    /// <summary>The product on the page or the products in the cart. They are never recommended.</summary>
    public required IReadOnlyList<string> Anchors { get; init; }

    /// <summary>
    /// The products for which similar and co-purchased products are looked up: the anchors or, if there are none, the
    /// visitor's known cart.
    /// </summary>
    public IReadOnlyList<string> Seeds { get => field ?? Anchors; init; }

    /// <summary>The products that a rule's condition on the page is tested with.</summary>
    public IReadOnlyList<string> Page => Anchors.Count > 0 ? Anchors : Seeds;

    public required int Count { get; init; }

    /// <summary>The filter, or null to accept all products.</summary>
    public ProductFilter? Filter { get; init; }

    /// <summary>Whether the response is shortened when too few products match the filter.</summary>
    public bool Strict { get; init; }

    /// <summary>The normalised language of the request; null if it names none or an unknown one.</summary>
    public string? Language { get; init; }

    /// <summary>The requested language, if neither a product nor a reason has a text in it.</summary>
    public string? UnknownLanguage { get; init; }

    public CardFormat Format => new(Placement, Language ?? Placement.Language);

    /// <summary>The IDs of the products to exclude.</summary>
    public IReadOnlyList<string> Exclude { get; init; } = [];

    /// <summary>Whether no visitor will see the response, so that it is excluded from all metrics.</summary>
    public bool IsPreview { get; init; }

    /// <summary>The products shown on earlier pages, or null for the first page.</summary>
    public PageCursor? Cursor { get; init; }

    /// <summary>The parts of the request that have no effect.</summary>
    public IReadOnlyList<string> Ignored { get; init; } = [];
}

/// <summary>
/// The products shown on earlier pages, held by the client. The next page repeats none of them, even if another replica
/// serves it or the lists have changed.
/// </summary>
/// <remarks>Contains four bytes of each product's hash, in base64url. At worst, a collision omits a product.</remarks>
internal sealed class PageCursor(uint[] shown)
{
    private const int MaxShown = 500;

    /// <returns>Null if the text is not a valid cursor.</returns>
    public static PageCursor? Parse(string text)
    {
        var bytes = new byte[Base64Url.GetMaxDecodedLength(text.Length)];
        if (!Base64Url.IsValid(text)
            || !Base64Url.TryDecodeFromChars(text, bytes, out var length)
            || length % sizeof(uint) != 0
            || length > MaxShown * sizeof(uint))
        {
            return null;
        }

        return new PageCursor(MemoryMarshal.Cast<byte, uint>(bytes.AsSpan(0, length)).ToArray());
    }

    public ReadOnlySpan<uint> Shown => shown;

    /// <summary>Returns whether an earlier page showed any variant of the product's group.</summary>
    public bool Has(Product product)
    {
        foreach (var hash in product.Group.MemberHashes)
        {
            if (Shown.Contains((uint)hash))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Writes the cursor that follows one more page, as UTF-8.</summary>
    /// <param name="before">The earlier pages, or null if this is the first.</param>
    /// <param name="page">Products of the page.</param>
    /// <param name="target">The buffer to write to. <see cref="GetLength"/> returns the required size.</param>
    /// <returns>The number of bytes written, or 0 if there is no next page.</returns>
    public static int Write(PageCursor? before, ReadOnlySpan<Product> page, Span<byte> target)
    {
        var count = before is null ? 0 : before.Shown.Length;
        if (page.IsEmpty || count + page.Length > MaxShown)
        {
            return 0;
        }

        Span<uint> all = stackalloc uint[count + page.Length];
        before?.Shown.CopyTo(all);
        foreach (var product in page)
        {
            all[count++] = (uint)product.Hash;
        }

        return Base64Url.EncodeToUtf8(MemoryMarshal.AsBytes(all[..count]), target);
    }

    /// <summary>Returns the number of bytes that <see cref="Write"/> needs for a page of the given size.</summary>
    public static int GetLength(PageCursor? before, int page) =>
        Base64Url.GetEncodedLength(((before?.Shown.Length ?? 0) + page) * sizeof(uint));
}
