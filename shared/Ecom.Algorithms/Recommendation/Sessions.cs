namespace Ecom.Algorithms.Recommendation;

/// <summary>Ordered sequences of items: visits or baskets, the oldest session first, in each the oldest item
/// first.</summary>
/// <remarks>The items of session s lie at <c>Starts[s]..Starts[s + 1]</c>. 4 bytes per item.</remarks>
public sealed class Sessions
{
    /// <summary>The length at which a history is cut into several sessions, which bounds the cost of scoring.</summary>
    internal const int MaxLength = 50;

    private Sessions(int itemCount, int[] starts, int[] items)
    {
        ItemCount = itemCount;
        Starts = starts;
        Items = items;
    }

    /// <summary>Number of sessions.</summary>
    public int Count => Starts.Length - 1;

    /// <summary>The size of the item vocabulary, including items that are in no session.</summary>
    public int ItemCount { get; }

    /// <summary>Where each session begins; one more entry than sessions.</summary>
    public int[] Starts { get; }

    /// <summary>Items of all sessions, one after the other.</summary>
    public int[] Items { get; }

    /// <summary>Packs sessions. O(items).</summary>
    /// <param name="itemCount">I, at least 0.</param>
    /// <param name="sessions">Items in [0, I) in the order of events; may be empty and may repeat an item.</param>
    /// <exception cref="ArgumentException">An item is out of range; the message names the session.</exception>
    public static Sessions Create(int itemCount, IReadOnlyList<int[]> sessions)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(itemCount);
        var starts = new int[sessions.Count + 1];
        for (var session = 0; session < sessions.Count; session++)
        {
            starts[session + 1] = checked(starts[session] + sessions[session].Length);
        }

        var items = new int[starts[^1]];
        for (var session = 0; session < sessions.Count; session++)
        {
            foreach (var item in sessions[session])
            {
                if ((uint)item >= (uint)itemCount)
                {
                    throw new ArgumentException($"Session {session} holds the unknown item {item}.", nameof(sessions));
                }
            }

            sessions[session].CopyTo(items, starts[session]);
        }

        return new Sessions(itemCount, starts, items);
    }

    /// <summary>Treats each history with at least two items as a session.</summary>
    internal static Sessions From(HistorySet histories, int itemCount) => Create(
        itemCount,
        [
            .. Enumerable.Range(0, histories.Count)
                .SelectMany(user => histories.Get(user).Items.ToArray().Chunk(MaxLength))
                .Where(session => session.Length > 1),
        ]);

    /// <summary>The items of one session, oldest first.</summary>
    public ReadOnlySpan<int> GetItems(int session) => Items.AsSpan(Starts[session]..Starts[session + 1]);

    /// <summary>Returns the sessions × items count matrix, for methods that ignore order.</summary>
    public Interactions ToInteractions() =>
        Interactions.Create(Count, ItemCount, SparseRows.FindRows(Starts), Items);
}
