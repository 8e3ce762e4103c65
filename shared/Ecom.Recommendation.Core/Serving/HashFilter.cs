using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Serving;

/// <summary>A Bloom filter of product hashes. It has false positives, but no false negatives.</summary>
internal sealed class HashFilter
{
    private const int Words = 256;

    private readonly ulong[] _words = new ulong[Words];

    public void Clear() => Array.Clear(_words);

    public void Add(ulong hash) => _words[GetWord(hash)] |= GetBits(hash);

    /// <summary>Returns whether the filter may contain the group or any of its variants.</summary>
    public bool MayContain(Product group)
    {
        foreach (var hash in group.MemberHashes)
        {
            if ((~_words[GetWord(hash)] & GetBits(hash)) == 0)
            {
                return true;
            }
        }

        return false;
    }

    // Only bits 8 to 27 are used, because a visitor's state overwrites the lowest bits and a cursor keeps 32.
    private static int GetWord(ulong hash) => (int)((hash >> 8) % Words);

    private static ulong GetBits(ulong hash) => (1ul << (int)((hash >> 16) & 63)) | (1ul << (int)((hash >> 22) & 63));
}
