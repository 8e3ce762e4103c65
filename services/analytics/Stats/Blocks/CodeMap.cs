using System.Runtime.CompilerServices;

namespace Ecom.Analytics.Stats.Blocks;

/// <summary>
/// Maps 64-bit hashes to codes by open addressing. A report looks up millions, and this needs fewer memory accesses
/// than a dictionary.
/// </summary>
internal sealed class CodeMap(int capacity = 16)
{
    private (long Hash, int Code, bool IsUsed)[] _slots = new (long, int, bool)[(2 * capacity) + 1];

    public int Count { get; private set; }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TryGet(long hash, out int code)
    {
        (_, code, var isUsed) = _slots[Find(hash)];
        return isUsed;
    }

    /// <summary>Loads the slot of a hash into the processor's cache.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Prefetch(long hash) => Volatile.Read(ref _slots[GetFirstSlot(hash)].Hash);

    public void Add(long hash, int code)
    {
        if (2 * ++Count > _slots.Length)
        {
            var old = _slots;
            _slots = new (long, int, bool)[4 * old.Length];
            foreach (var slot in old.Where(slot => slot.IsUsed))
            {
                _slots[Find(slot.Hash)] = slot;
            }
        }

        _slots[Find(hash)] = (hash, code, true);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int Find(long hash)
    {
        var slots = _slots;
        var at = GetFirstSlot(hash);
        while (slots[at].Hash != hash && slots[at].IsUsed)
        {
            at = (at == 0 ? slots.Length : at) - 1;
        }

        return at;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int GetFirstSlot(long hash) => (int)(((hash >>> 32) * _slots.Length) >> 32);
}
