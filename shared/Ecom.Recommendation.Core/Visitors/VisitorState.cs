using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Visitors;

/// <summary>
/// A visitor's purchases, hidden products, cart, other interactions and segment as one binary value that is read in
/// place. Products are sorted ID hashes of 8 bytes each. What is stored about a variant applies to its whole group.
/// </summary>
/// <remarks>
/// The layout is a version byte, the sequence number (8), the counts of purchased, hidden and cart products (2 each),
/// the segment (1) and their hashes. The remaining hashes are other interactions, with the interest in the lowest two
/// bits. The <see cref="VisitorActivity"/> follows them.
/// </remarks>
internal readonly ref struct VisitorState
{
    private const byte Version = 1;
    private const int HeaderLength = 16;
    private const ulong InterestBits = 3;

    private readonly ReadOnlySpan<ulong> _bought;
    private readonly ReadOnlySpan<ulong> _hidden;
    private readonly ReadOnlySpan<ulong> _cart;
    private readonly ReadOnlySpan<ulong> _interactions;

    /// <param name="value">
    /// The output of <see cref="Encode"/>. A missing or unrecognised value is an empty state.
    /// </param>
    public VisitorState(ReadOnlySpan<byte> value)
    {
        if (value.Length < HeaderLength || value[0] != Version)
        {
            return;
        }

        Sequence = BinaryPrimitives.ReadInt64LittleEndian(value[1..]);
        int bought = BinaryPrimitives.ReadUInt16LittleEndian(value[9..]);
        int hidden = BinaryPrimitives.ReadUInt16LittleEndian(value[11..]);
        int cart = BinaryPrimitives.ReadUInt16LittleEndian(value[13..]);
        Activity = new VisitorActivity(value[HeaderLength..]);
        var hashes = MemoryMarshal.Cast<byte, ulong>(value[HeaderLength..^Activity.Length]);
        if (hashes.Length < bought + hidden + cart)
        {
            return;
        }

        Hashes = hashes;
        _bought = hashes[..bought];
        _hidden = hashes.Slice(bought, hidden);
        _cart = hashes.Slice(bought + hidden, cart);
        _interactions = hashes[(bought + hidden + cart)..];
        Segment = value[15];
        IsKnown = true;
    }

    public bool IsKnown { get; }

    public VisitorActivity Activity { get; }

    /// <summary>
    /// The sequence number of the data that the state was built from. A higher number means newer data.
    /// </summary>
    public long Sequence { get; }

    /// <summary>Number of the segment that the visitor is in; 0 if unknown.</summary>
    public byte Segment { get; }

    /// <summary>Hashes of the products in the cart.</summary>
    public ReadOnlySpan<ulong> Cart => _cart;

    /// <summary>Hashes of the purchased products.</summary>
    public ReadOnlySpan<ulong> Bought => _bought;

    /// <summary>Hashes of all products in the state. Their lowest bits may be overwritten.</summary>
    public ReadOnlySpan<ulong> Hashes { get; }

    public bool HasBought(Product product) => Has(_bought, product);

    /// <summary>Whether the visitor said that the product is of no interest.</summary>
    public bool HasHidden(Product product) => Has(_hidden, product);

    public bool HasInCart(Product product) => Has(_cart, product);

    /// <summary>
    /// Returns the strongest interest that the visitor showed in a product, or null if none is stored.
    /// </summary>
    public Interest? GetInterest(Product product) => GetInterest(product.Group.MemberHashes);

    /// <summary>Returns the strongest interest in exactly these products, regardless of their groups.</summary>
    public Interest? GetInterest(scoped ReadOnlySpan<ulong> hashes)
    {
        Interest? strongest = null;
        foreach (var hash in hashes)
        {
            if (_bought.BinarySearch(hash) >= 0)
            {
                return Interest.Bought;
            }

            var wanted = hash & ~InterestBits;
            var at = _interactions.BinarySearch(wanted);
            at = at < 0 ? ~at : at;
            if (at < _interactions.Length && (_interactions[at] & ~InterestBits) == wanted)
            {
                strongest = (Interest)Math.Max((int)(strongest ?? 0), (int)(_interactions[at] & InterestBits));
            }
        }

        return strongest;
    }

    /// <summary>
    /// Encodes a state with at most 65,535 products of each kind and a segment number up to 255. Anything beyond that
    /// is dropped.
    /// </summary>
    /// <param name="sequence">See <see cref="Sequence"/>.</param>
    /// <param name="bought">The purchased products.</param>
    /// <param name="hidden">The products that the visitor has hidden.</param>
    /// <param name="cart">The products in the cart.</param>
    /// <param name="segment">See <see cref="Segment"/>.</param>
    /// <param name="interactions">
    /// The products that the visitor interacted with but did not buy, with the interest shown.
    /// </param>
    public static byte[] Encode(
        long sequence,
        IEnumerable<string> bought,
        IEnumerable<string> hidden,
        IEnumerable<string> cart,
        int segment = 0,
        IEnumerable<(string Product, Interest Interest)>? interactions = null)
    {
        ulong[][] counted = [ToHashes(bought), ToHashes(hidden), ToHashes(cart)];
        var others = (interactions ?? [])
            .Select(one => (IdHash.Compute(one.Product) & ~InterestBits) | (ulong)one.Interest)
            .Order();
        ulong[] hashes = [.. counted.SelectMany(part => part), .. others];
        var value = new byte[HeaderLength + (hashes.Length * sizeof(ulong))];
        value[0] = Version;
        BinaryPrimitives.WriteInt64LittleEndian(value.AsSpan(1), sequence);
        foreach (var (index, part) in counted.Index())
        {
            BinaryPrimitives.WriteUInt16LittleEndian(value.AsSpan(9 + (2 * index)), (ushort)part.Length);
        }

        value[15] = segment > byte.MaxValue ? (byte)0 : (byte)segment;
        MemoryMarshal.AsBytes<ulong>(hashes).CopyTo(value.AsSpan(HeaderLength));
        return value;
    }

    private static ulong[] ToHashes(IEnumerable<string> ids) =>
        [.. ids.Take(ushort.MaxValue).Select(id => IdHash.Compute(id)).Order()];

    private static bool Has(ReadOnlySpan<ulong> sorted, Product product)
    {
        foreach (var hash in sorted.IsEmpty ? [] : product.Group.MemberHashes)
        {
            if (sorted.BinarySearch(hash) >= 0)
            {
                return true;
            }
        }

        return false;
    }
}
