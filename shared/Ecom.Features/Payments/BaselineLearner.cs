namespace Ecom.Features.Payments;

/// <summary>Learns a shop's baselines from its assessed payments. Not thread-safe.</summary>
/// <remarks>
/// An attack must not teach the shop that attacks are normal. So the last day, known frauds and stopped payments that
/// nothing has cleared are left out, an hour contributes a limited number of payments, each identifier counts once, the
/// lower median of the weeks is taken, and the result stays within bounds around the prior.
/// </remarks>
public sealed class BaselineLearner
{
    /// <summary>How many payments of each hour are used.</summary>
    public const int MaxPerHour = 20;

    private const int Weeks = 4;
    private const int MinPerWeek = 20;
    private const double PriorWeight = 200;
    private const double MinFactor = 0.75;
    private const double MaxFactor = 4;

    private static readonly (CountRow Row, int At)[] _counts =
    [
        .. CountTable.Rows.Where(row => !row.Identifier.IsWide)
            .SelectMany(row => row.CountNames.Select((_, at) => (row, at))),
    ];

    private readonly Dictionary<long, List<Sample>> _hours = [];
    private readonly HashSet<string?> _suspects = [];

    /// <summary>Returns the whole hours whose payments are used at a given time. The end is exclusive.</summary>
    public static (DateTimeOffset From, DateTimeOffset To) GetPeriod(DateTimeOffset now)
    {
        var to = now.ToUniversalTime().AddTicks(-(now.UtcTicks % TimeSpan.TicksPerHour)).AddDays(-1);
        return (to.AddDays(-7 * Weeks), to);
    }

    /// <summary>Adds a payment with the vector that it was assessed with. Add the payments in time order.</summary>
    public void Add(ShopEvent payment, IReadOnlyDictionary<string, double?> vector)
    {
        ArgumentNullException.ThrowIfNull(payment);
        var hour = Tiles.IndexOf(TileLevel.Hour, payment.AtMs);
        if (!_hours.TryGetValue(hour, out var samples))
        {
            _hours[hour] = samples = [];
        }

        if (samples.Count < MaxPerHour)
        {
            samples.Add(new Sample(payment, Array.ConvertAll(
                _counts, one => (float)(vector.GetValueOrDefault(one.Row.CountNames[one.At]) ?? double.NaN))));
        }
    }

    /// <summary>Leaves out a payment that is known as fraud, or was stopped and has not been cleared.</summary>
    public void Exclude(string paymentId) => _suspects.Add(paymentId);

    /// <summary>Returns the baselines at a given time.</summary>
    public Baselines Learn(DateTimeOffset now)
    {
        var (from, to) = GetPeriod(now);
        var (fromMs, toMs) = (from.ToUnixTimeMilliseconds(), to.ToUnixTimeMilliseconds());
        var bySuspicion = _hours.Values.SelectMany(samples => samples)
            .Where(one => one.Payment.AtMs >= fromMs && one.Payment.AtMs < toMs)
            .ToLookup(one => _suspects.Contains(one.Payment.Reference));
        var weeks = bySuspicion[false]
            .GroupBy(one => (one.Payment.AtMs - fromMs) / (7 * TimeSpan.MillisecondsPerDay))
            .Select(week => week.ToArray()).ToArray();
        var amounts = weeks.SelectMany(week => week).Select(one => one.Payment)
            .Where(one => one is { Amount: > 0, Succeeded: not false }).Select(one => (double)one.Amount!).ToArray();
        return new Baselines
        {
            LearnedAt = now,
            Payments = weeks.Sum(week => week.Length),
            DeclineShare = Math.Clamp(
                LearnShare(weeks, one => one.Succeeded == false, Baselines.Prior.DeclineShare), 0.03, 0.3),
            NewBuyerShare = Math.Clamp(
                LearnShare(weeks, one => one.IsNewBuyer, Baselines.Prior.NewBuyerShare), 0.1, 0.95),
            MedianAmount = amounts.Length < MinPerWeek ? null : LowerMedian(amounts),
            Rare = LearnCounts(weeks, [.. bySuspicion[true]]),
        };
    }

    private static Dictionary<string, double> LearnCounts(Sample[][] weeks, Sample[] suspects)
    {
        var rare = new Dictionary<string, double>();
        foreach (var counts in _counts.Index().GroupBy(one => one.Item.Row.Identifier))
        {
            // An attack's first payments are allowed. If they counted, each round of learning would allow one more.
            var attacked = suspects.Select(one => PaymentSignals.FindId(one.Payment, counts.Key)).ToHashSet();
            var identifiers = Array.ConvertAll(weeks, week => week
                .GroupBy(one => PaymentSignals.FindId(one.Payment, counts.Key))
                .Where(one => !attacked.Contains(one.Key)).ToArray());
            foreach (var (index, (row, at)) in counts)
            {
                var prior = row.Priors[at];
                var highest = identifiers.Select(week => week.Select(one => (double)one.Max(s => s.Counts[index])));

                // The 99th percentile, but never one of the two busiest identifiers.
                if (Estimate(highest, prior, values =>
                    values.OrderDescending().ElementAt(Math.Max(2, values.Length / 100)) - row.Counted.Own + 1)
                    is { } learned)
                {
                    rare[row.CountNames[at]] = Math.Clamp(learned, MinFactor * prior, MaxFactor * prior);
                }
            }
        }

        return rare;
    }

    private static double LearnShare(Sample[][] weeks, Func<ShopEvent, bool?> read, double prior) => Estimate(
        weeks.Select(week => week.Select(one => read(one.Payment)).OfType<bool>().Select(flag => flag ? 1.0 : 0)),
        prior,
        values => values.Average()) ?? prior;

    // Takes the lower median of a weekly statistic and shrinks it towards the prior. Returns null without enough data.
    private static double? Estimate(
        IEnumerable<IEnumerable<double>> weeks, double prior, Func<double[], double> statistic)
    {
        var usable = weeks.Select(week => week.Where(double.IsFinite).ToArray())
            .Where(week => week.Length >= MinPerWeek).ToArray();
        var size = usable.Sum(week => week.Length);
        return size == 0 ? null : Math.Round(
            double.Lerp(prior, LowerMedian([.. usable.Select(statistic)]), size / (size + PriorWeight)), 3);
    }

    private static double LowerMedian(double[] values) => values.Order().ElementAt((values.Length - 1) / 2);

    private sealed record Sample(ShopEvent Payment, float[] Counts);
}
