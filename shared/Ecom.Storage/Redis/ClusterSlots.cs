using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using StackExchange.Redis;

namespace Ecom.Storage.Redis;

/// <summary>The slots of one node of a Redis Cluster, as the node itself lists them.</summary>
/// <param name="Text">For example <c>0-5460 7000 [7000->-id]</c>; slots in brackets are being moved.</param>
internal sealed record ClusterSlots(string Text)
{
    private const int Count = 16_384;

    // Every slot is the hash slot of some number below this.
    private const int Tags = 110_000;

    private readonly (int First, int Last)[] _ranges =
    [
        .. from range in Text.Split(' ', StringSplitOptions.RemoveEmptyEntries)
           where range[0] != '['
           let ends = Array.ConvertAll(range.Split('-'), end => int.Parse(end, CultureInfo.InvariantCulture))
           select (ends[0], ends[^1]),
    ];

    public bool IsEmpty => _ranges.Length == 0;

    public bool AreMoving => Text.Contains('[', StringComparison.Ordinal);

    /// <summary>Finds a node's own slots in <c>CLUSTER NODES</c>. They follow the eighth field of its line.</summary>
    public static ClusterSlots ParseOwn(string nodes) => new(string.Join(
        ' ',
        nodes.Split('\n', StringSplitOptions.TrimEntries)
            .Where(line => line.Contains(" myself,", StringComparison.Ordinal))
            .SelectMany(line => line.Split(' ').Skip(8))));

    /// <summary>Whether each slot of the cluster belongs to exactly one of the nodes.</summary>
    public static bool AreComplete(IEnumerable<ClusterSlots> nodes)
    {
        var next = 0;
        foreach (var (first, last) in nodes.SelectMany(node => node._ranges).Order())
        {
            if (first != next)
            {
                return false;
            }

            next = last + 1;
        }

        return next == Count;
    }

    /// <summary>
    /// Returns a short hash of how the slots are divided and which are being moved, regardless of which node owns them.
    /// </summary>
    public static string HashLayout(IEnumerable<ClusterSlots> nodes)
    {
        var texts = nodes.Select(node => node.Text).Where(text => text.Length > 0).Order(StringComparer.Ordinal);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join(',', texts))), 0, 8);
    }

    /// <summary>Finds the smallest number whose hash tag maps to one of these slots.</summary>
    /// <exception cref="RedisException">The client has not yet found out that this is a cluster.</exception>
    public int FindTag(IConnectionMultiplexer redis)
    {
        for (var tag = 0; tag < Tags; tag++)
        {
            var slot = redis.HashSlot(tag.ToString(CultureInfo.InvariantCulture));
            if (Array.Exists(_ranges, range => range.First <= slot && slot <= range.Last))
            {
                return tag;
            }
        }

        throw new RedisException("The client does not know the slots of the cluster yet.");
    }
}
