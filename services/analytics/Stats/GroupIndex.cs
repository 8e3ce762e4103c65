using System.Runtime.CompilerServices;

namespace Ecom.Analytics.Stats;

/// <summary>Numbers the keys and groups of a selection, so that sums fit into arrays.</summary>
internal sealed class GroupIndex(StatsSelection selection)
{
    public const int MaxGroups = 200_000;

    /// <summary>The code of a value that a filter excludes.</summary>
    public const int Excluded = -1;

    /// <summary>The number of the group that holds the totals.</summary>
    public const int Totals = 0;

    // This only bounds the memory. Keys include the whole catalogue and the values of rows that a filter excludes.
    private const int MaxKeys = 2_000_000;

    private readonly OrderedDictionary<string, int> _keys = new() { [""] = 0 };
    private readonly Dictionary<(int Interval, int Key), int> _groups = [];

    // Rows arrive by day, so the latest group of a key is nearly always the right one.
    private readonly List<(int Interval, int Group)> _latest = [(-1, 0)];

    public int Count => _groups.Count + 1;

    public IEnumerable<(int Interval, string Key, int Number)> Groups =>
        _groups.Select(group => (group.Key.Interval, _keys.GetAt(group.Key.Key).Key, group.Value));

    /// <summary>
    /// Returns <see cref="Excluded"/>, the number of the key if the dimension splits the figures, or else 0. The codes
    /// of a row's dimensions can therefore be combined with a bitwise or.
    /// </summary>
    public int GetCode(Dimension dimension, string value)
    {
        if (!selection.Filters.Accepts(dimension, value))
        {
            return Excluded;
        }

        if (dimension != selection.By)
        {
            return 0;
        }

        if (_keys.TryAdd(value, _keys.Count))
        {
            CheckLimit(_keys.Count, MaxKeys, "values before filtering. Shorten the period.");
            _latest.Add((-1, 0));
        }

        return _keys[value];
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int GetGroup(int interval, int key) =>
        _latest[key] is var latest && latest.Interval == interval ? latest.Group : FindGroup(interval, key);

    private static void CheckLimit(int count, int max, string detail)
    {
        if (count > max)
        {
            throw new BadHttpRequestException($"The report has more than {max} {detail}");
        }
    }

    private int FindGroup(int interval, int key)
    {
        if (!_groups.TryGetValue((interval, key), out var group))
        {
            CheckLimit(
                Count,
                MaxGroups,
                "groups. Shorten the period, add a filter, or choose a longer interval: day, week or month.");
            _groups[(interval, key)] = group = Count;
        }

        _latest[key] = (interval, group);
        return group;
    }
}
