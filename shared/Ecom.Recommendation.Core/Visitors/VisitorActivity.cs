using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Ecom.Algorithms.Repurchase;

namespace Ecom.Recommendation.Visitors;

/// <summary>
/// A visitor's recent products, buying habits, searches and purchases. They follow the <see cref="VisitorState"/> in
/// the same Redis value, and are read in place.
/// </summary>
/// <remarks>
/// An entry is a hash and 32 bits of data, spread over two words whose upper 16 bits are set. The value ends with the
/// four counts (1 byte each). A value whose end has another length is incomplete.
/// </remarks>
internal readonly ref struct VisitorActivity
{
    /// <summary>The number of purchases that are stored.</summary>
    public const int MaxPurchases = 200;

    private const float FrequencySteps = (1 << 14) - 1;
    private const int TrailerLength = 4;
    private const int EntryLength = 2 * sizeof(ulong);
    private const ulong Mark = 0xFFFFUL << 48;

    private readonly ReadOnlySpan<ulong> _words;

    /// <param name="value">The output of <see cref="Append"/>. Any other value has no activity.</param>
    public VisitorActivity(ReadOnlySpan<byte> value)
    {
        var trailer = value.Length % sizeof(ulong);
        var purchases = trailer == TrailerLength ? value[^4] : 0;
        if (trailer is TrailerLength or TrailerLength - 1
            && trailer + (EntryLength * (purchases + value[^3] + value[^2] + value[^1])) is var length
            && length <= value.Length)
        {
            (RecentCount, HabitCount, TermCount, Length) = (value[^3], value[^2], value[^1], length);
            (PurchaseCount, IsComplete) = (purchases, trailer == TrailerLength);
            _words = MemoryMarshal.Cast<byte, ulong>(value[^length..]);
        }
    }

    /// <summary>The number of bytes at the end of the value, or 0 if it was stored without activity.</summary>
    public int Length { get; }

    public int RecentCount { get; }

    public int HabitCount { get; }

    public int TermCount { get; }

    public int PurchaseCount { get; }

    /// <summary>Whether it has all parts. Any other value is rebuilt.</summary>
    public bool IsComplete { get; }

    /// <summary>Returns one of the products that the visitor interacted with, newest first.</summary>
    public RecentProduct GetRecent(int at)
    {
        var (hash, data) = Read(at);
        return new(hash, (Interest)(byte)data, (byte)(data >> 8), (ushort)(data >> 16));
    }

    /// <summary>Returns one of the purchased products, the most regular first.</summary>
    public (ulong Hash, Habit Habit) GetHabit(int at)
    {
        var (hash, data) = Read(RecentCount + at);
        return (hash, new((ushort)data, (int)(data >> 16) & Habit.MaxDays, (int)(data >> 26)));
    }

    /// <summary>Returns one of the terms of the searches, newest search first.</summary>
    public SearchTerm GetTerm(int at)
    {
        var (term, data) = Read(RecentCount + HabitCount + at);
        return new((uint)term, (ushort)data, (byte)(data >> 16), data >> 24 != 0);
    }

    /// <summary>Returns one of the purchased products, in the order of their hashes.</summary>
    public (ulong Hash, PastPurchase Past) GetPurchase(int at)
    {
        var (hash, data) = Read(RecentCount + HabitCount + TermCount + at);
        return (hash, new((ushort)data, (int)(data >> 16) & PastPurchase.MaxTimes, (data >> 18) / FrequencySteps));
    }

    public PastPurchase? FindPurchase(ulong hash)
    {
        for (int low = 0, high = PurchaseCount - 1; low <= high;)
        {
            var middle = (low + high) / 2;
            var found = GetPurchase(middle);
            if (found.Hash == hash)
            {
                return found.Past;
            }

            (low, high) = found.Hash < hash ? (middle + 1, high) : (low, middle - 1);
        }

        return null;
    }

    /// <summary>Adds at most 255 entries of each kind to an encoded <see cref="VisitorState"/>.</summary>
    public static byte[] Append(
        byte[] state,
        RecentProduct[] recent,
        (ulong Hash, Habit Habit)[] habits,
        SearchTerm[] terms,
        params (ulong Hash, PastPurchase Past)[] purchases)
    {
        (ulong Hash, int Data)[] entries =
        [
            .. recent.Select(one => (one.Hash, (int)one.Interest | (one.ViewRank << 8) | (one.Hour << 16))),
            .. habits.Select(one =>
                (one.Hash, (ushort)one.Habit.LastDay | (one.Habit.Days << 16) | (one.Habit.Weight << 26))),
            .. terms.Select(one =>
                ((ulong)one.Term, (ushort)one.Day | (one.Age << 16) | (one.IsCategory ? 1 << 24 : 0))),
            .. from one in purchases.OrderBy(one => one.Hash)
               let steps = (int)MathF.Ceiling(one.Past.Frequency * FrequencySteps)
               select (one.Hash, (ushort)one.Past.LastDay | (one.Past.Times << 16) | (steps << 18)),
        ];
        var value = new byte[state.Length + (entries.Length * EntryLength) + TrailerLength];
        state.CopyTo(value, 0);
        foreach (var (at, (hash, data)) in entries.Index())
        {
            var entry = value.AsSpan(state.Length + (at * EntryLength));
            BinaryPrimitives.WriteUInt64LittleEndian(entry, Mark | hash);
            BinaryPrimitives.WriteUInt64LittleEndian(entry[sizeof(ulong)..], Mark | (hash >> 48 << 32) | (uint)data);
        }

        value[^4] = checked((byte)purchases.Length);
        (value[^3], value[^2], value[^1]) = checked(((byte)recent.Length, (byte)habits.Length, (byte)terms.Length));
        return value;
    }

    /// <summary>Returns whether the visitor searched today, or looked at a product in this hour or the last.</summary>
    public bool IsBrowsing(DateTimeOffset now) => HasSearchedToday(now) || HasJustViewed(now);

    private bool HasSearchedToday(DateTimeOffset now) => TermCount > 0 && GetTerm(0).Day == ToDay(now);

    private bool HasJustViewed(DateTimeOffset now) => RecentCount > 0 && GetRecent(0) is { ViewRank: > 0 } newest
        && (ushort)(ToHour(now.UtcDateTime) - newest.Hour) <= 1;

    /// <summary>Returns the number of an hour, which starts again after about seven years.</summary>
    public static ushort ToHour(DateTime time) => (ushort)(time.Ticks / TimeSpan.TicksPerHour);

    /// <summary>Returns the number of whole days since 1970, in UTC.</summary>
    public static int ToDay(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Days;

    /// <summary>Returns the week of a day since 1970. A visitor counts for a product once in each week.</summary>
    public static int ToWeek(int day) => day / 7;

    private (ulong Hash, uint Data) Read(int at) =>
        ((_words[2 * at] & ~Mark) | (_words[(2 * at) + 1] >> 32 << 48), (uint)_words[(2 * at) + 1]);
}

/// <summary>A product that a visitor interacted with.</summary>
/// <param name="Hash">The hash of the event's product id.</param>
/// <param name="Interest">The strongest interest in it.</param>
/// <param name="ViewRank">Its place among the recently viewed products, from 1, or 0 if it has none.</param>
/// <param name="Hour">See <see cref="VisitorActivity.ToHour"/>. Only the newest product needs it.</param>
internal readonly record struct RecentProduct(ulong Hash, Interest Interest, byte ViewRank, ushort Hour = 0);

/// <summary>A word of a search, or a viewed category.</summary>
/// <param name="Term">The hash of the word or category.</param>
/// <param name="Day">The day of the search.</param>
/// <param name="Age">The number of products and searches since. Only the terms of one search share it.</param>
/// <param name="IsCategory">Whether it is a category.</param>
internal readonly record struct SearchTerm(uint Term, int Day, byte Age, bool IsCategory);
