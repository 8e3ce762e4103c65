using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Lists.Content;

/// <summary>Determines when products came into the shop's range, as opposed to when they were first sent.</summary>
internal sealed class Arrivals
{
    // The first import is the first burst of products, and every large burst of the same day. It dates no product.
    private const int MinImportBurst = 20;
    private static readonly TimeSpan _maxGapInBurst = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _setUp = TimeSpan.FromDays(1);

    // A product that is first seen soon after the records begin was probably on sale before.
    private static readonly TimeSpan _warmUp = TimeSpan.FromDays(14);

    private readonly DateTime _importEnd;
    private readonly DateTime _recordsStart;

    /// <param name="groups">All groups of the catalogue.</param>
    public Arrivals(Product[] groups)
    {
        _recordsStart = groups.Select(GetFirstSeenAt).DefaultIfEmpty().Min();
        var times = Array.ConvertAll(groups, GetReceivedAt);
        Array.Sort(times);
        var first = 0;
        for (var last = 0; last < times.Length && times[last] < DateTime.MaxValue; last++)
        {
            if (last + 1 == times.Length || times[last + 1] - times[last] > _maxGapInBurst)
            {
                var continues = last - first + 1 >= MinImportBurst && times[first] - times[0] <= _setUp;
                _importEnd = first == 0 || continues ? times[last] : _importEnd;
                first = last + 1;
            }
        }
    }

    /// <summary>Returns when the group was first received as active, or the maximum if it never was.</summary>
    public static DateTime GetReceivedAt(Product group) => GetEarliest(group, master => master.ReceivedAt);

    /// <summary>Returns when the first variant went on sale, or the epoch if that is unknown.</summary>
    public DateTime GetArrivedAt(Product group)
    {
        // A later size with a date of its own does not make the others new.
        var sent = GetEarliest(group, master => master.AvailableFrom is null ? master.AddedAt : null);
        var added = sent == DateTime.MaxValue ? sent : Estimate(group, sent);
        var stated = GetEarliest(group, master => master.AvailableFrom?.UtcDateTime);
        return group is { IsSent: true, Facts.Master.AvailableFrom: { } own } ? own.UtcDateTime
            : added < stated ? added
            : stated < DateTime.MaxValue ? stated
            : DateTime.UnixEpoch;
    }

    // The history decides wherever there is one, so it does not matter whether products or orders were loaded first.
    private DateTime Estimate(Product group, DateTime sent)
    {
        var (seen, received) = (GetFirstSeenAt(group), GetReceivedAt(group));
        if (seen > received)
        {
            return received <= _importEnd ? DateTime.UnixEpoch : sent;
        }

        return seen - _recordsStart < _warmUp ? DateTime.UnixEpoch : seen < sent ? seen : sent;
    }

    private static DateTime GetFirstSeenAt(Product group) =>
        group.Members is { Length: > 0 } members ? members.Min(one => one.FirstSeenAt) : group.FirstSeenAt;

    private static DateTime GetEarliest(Product group, Func<CatalogueProduct, DateTime?> select)
    {
        var earliest = DateTime.MaxValue;
        foreach (var one in group.Variants is { Length: > 0 } all ? all : new ReadOnlySpan<Product>(in group))
        {
            if (one.Facts.Master is { } master && select(master) is { } time && time < earliest)
            {
                earliest = time;
            }
        }

        return earliest;
    }
}
