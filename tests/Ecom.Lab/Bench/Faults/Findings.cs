using Ecom.Cli.Verify;

namespace Ecom.Lab.Bench.Faults;

/// <summary>Counts the discrepancies found by the recount, by report column.</summary>
internal sealed class Findings
{
    public const string Unanswered = "unanswered";
    public const string Misjudged = "misjudged";
    public const string Lost = "lost";
    public const string Doubled = "doubled";
    public const string Off = "off";
    public const string AlertsLost = "alertsLost";
    public const string AlertsDoubled = "alertsDoubled";
    public const string DecidedTwice = "decidedTwice";
    public const string NotBitEqual = "notBitEqual";
    public const string Parked = "parked";
    private const int Examples = 6;

    private readonly Dictionary<string, long> _counts = new()
    {
        [Unanswered] = 0,
        [Misjudged] = 0,
        [Lost] = 0,
        [Doubled] = 0,
        [Off] = 0,
        [AlertsLost] = 0,
        [AlertsDoubled] = 0,
        [DecidedTwice] = 0,
        [NotBitEqual] = 0,
        [Parked] = 0,
    };

    private readonly List<string> _examples = [];

    public IReadOnlyDictionary<string, long> Counts => _counts;

    /// <summary>Descriptions of some discrepancies.</summary>
    public IReadOnlyList<string> Lines => _examples;

    /// <summary>The number of values compared with the raw log.</summary>
    public long Recounted { get; private set; }

    public bool IsClean => _counts.Values.All(count => count == 0);

    public void Add(string column, long count, Func<string> describe)
    {
        if (count == 0)
        {
            return;
        }

        _counts[column] += count;
        if (_examples.Count(line => line.StartsWith(column, StringComparison.Ordinal)) < Examples)
        {
            _examples.Add($"{column}: {describe()}");
        }
    }

    /// <summary>Adds the result of comparing the services with the raw log.</summary>
    public void Add(VerificationResult result)
    {
        Recounted += result.Compared;
        foreach (var difference in result.Differences)
        {
            Add(Off, 1, difference.ToString);
        }
    }

    public void AddAll(Findings others)
    {
        foreach (var (column, count) in others._counts)
        {
            _counts[column] += count;
        }

        _examples.AddRange(others._examples);
        Recounted += others.Recounted;
    }
}
