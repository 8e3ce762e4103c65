using System.Text;
using Ecom.Import.Events;

namespace Ecom.Import.Sending;

/// <summary>
/// Records what was sent as pairs of id and content hashes in <c>.local/imports/sent</c>, to distinguish changed orders
/// from exact duplicates.
/// </summary>
/// <param name="folder">The folder that stores import states.</param>
/// <param name="address">The target URL. Each target has its own records.</param>
public sealed class SentOrders(string folder, string address)
{
    private const int PairBytes = 2 * sizeof(ulong);
    private readonly string _path = Path.Combine(folder, "sent");
    private Dictionary<ulong, ulong>? _known;

    /// <summary>Returns whether an event with this id was sent before.</summary>
    public bool Contains(string id) => Known.ContainsKey(GetKey(id));

    /// <summary>Returns whether the event was sent before with different content.</summary>
    public bool HasChanged(PreparedEvent item) =>
        Known.TryGetValue(GetKey(item.Id), out var content) && content != item.Content;

    /// <summary>Records the ids that are not yet known.</summary>
    public void Add(IEnumerable<(string Id, ulong Content)> items)
    {
        var pairs = items.Select(item => (Key: GetKey(item.Id), item.Content))
            .Where(pair => Known.TryAdd(pair.Key, pair.Content))
            .SelectMany(pair => BitConverter.GetBytes(pair.Key).Concat(BitConverter.GetBytes(pair.Content)))
            .ToArray();
        if (pairs.Length > 0)
        {
            ImportFiles.Append(_path, pairs);
        }
    }

    private Dictionary<ulong, ulong> Known => _known ??= Load();

    private ulong GetKey(string id) => EventJson.ComputeHash(Encoding.UTF8.GetBytes($"{address}\n{id}"));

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
