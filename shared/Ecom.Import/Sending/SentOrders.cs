using System.Text;
using Ecom.Import.Events;

namespace Ecom.Import.Sending;

/// <summary>
/// What was sent from here, as pairs of hashes in <c>.local/imports/sent</c>: an order that comes again with other
/// lines is told apart from one that is the same.
/// </summary>
/// <param name="folder">Where states of imports are kept.</param>
/// <param name="address">Where events go: another system knows other orders.</param>
public sealed class SentOrders(string folder, string address)
{
    private const int PairBytes = 2 * sizeof(ulong);
    private readonly string _path = Path.Combine(folder, "sent");
    private Dictionary<ulong, ulong>? _known;

    /// <summary>Whether something was sent under this id before.</summary>
    public bool Knows(string id) => Known.ContainsKey(KeyOf(id));

    /// <summary>Whether it was sent with another content.</summary>
    public bool HasChanged(PreparedEvent item) =>
        Known.TryGetValue(KeyOf(item.Id), out var content) && content != item.Content;

    /// <summary>Remembers what was not known yet.</summary>
    public void Add(IEnumerable<(string Id, ulong Content)> items)
    {
        var pairs = items.Select(item => (Key: KeyOf(item.Id), item.Content))
            .Where(pair => Known.TryAdd(pair.Key, pair.Content))
            .SelectMany(pair => BitConverter.GetBytes(pair.Key).Concat(BitConverter.GetBytes(pair.Content)))
            .ToArray();
        if (pairs.Length > 0)
        {
            ImportFiles.Append(_path, pairs);
        }
    }

    private Dictionary<ulong, ulong> Known => _known ??= Load();

    private ulong KeyOf(string id) => EventJson.HashOf(Encoding.UTF8.GetBytes($"{address}\n{id}"));

    private Dictionary<ulong, ulong> Load()
    {
        var known = new Dictionary<ulong, ulong>();
        var pairs = File.Exists(_path) ? File.ReadAllBytes(_path) : [];
        for (var at = 0; at + PairBytes <= pairs.Length; at += PairBytes)
        {
            known[BitConverter.ToUInt64(pairs, at)] = BitConverter.ToUInt64(pairs, at + sizeof(ulong));
        }

        return known;
    }
}
