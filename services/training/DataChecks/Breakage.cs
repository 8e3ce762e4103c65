namespace Ecom.Training.DataChecks;

/// <summary>A recent rise in the share of faulty rows that has not ended.</summary>
/// <param name="Start">The time of its first row.</param>
/// <param name="Faulty">The number of faulty rows since then.</param>
/// <param name="Rows">The number of all rows since then.</param>
/// <param name="Before">The average visitor's share of faulty rows before it.</param>
internal sealed record Breakage(DateTime Start, int Faulty, int Rows, double Before)
{
    private const int NewestRows = 50;
    private const int MinRecoveredVisitors = 5;
    private const double MaxChanceOfRecovery = 0.001;
    private const int MaxRowsPerHour = 10;
    private const int EarlierRows = 5_000;
    private const double MinStandardErrors = 5;

    /// <summary>Returns the kinds that have had faults since a time, the most affected first.</summary>
    public static IEnumerable<string> ListFaultyKinds(
        List<Observation> all, DateTime since, Func<Observation, bool> isFaulty) =>
        all.Where(row => row.At >= since && isFaulty(row)).CountBy(row => row.Kind)
            .OrderByDescending(kind => kind.Value).Select(kind => kind.Key);

    /// <summary>Finds the likeliest start of a rise with a cumulative sum, and tests it by visitor.</summary>
    /// <param name="all">The rows, oldest first.</param>
    /// <param name="since">The earliest start.</param>
    /// <param name="isFaulty">Tests a row.</param>
    /// <param name="minLoss">The share of the formerly sound rows that must have become faulty.</param>
    /// <param name="minVisitors">The number of visitors that must have faulty rows.</param>
    public static Breakage? Find(
        List<Observation> all, DateTime since, Func<Observation, bool> isFaulty, double minLoss, int minVisitors)
    {
        var newest = Thin(all).Take(NewestRows).ToArray();
        if (!newest.Any(isFaulty))
        {
            return null;
        }

        var earlier = 0;
        var rows = Thin(all).TakeWhile(row => row.At >= since || earlier++ < EarlierRows).ToArray();
        var expected = Raise((double)rows.Count(isFaulty) / rows.Length, minLoss / 2);
        var (length, sum, max) = (0, 0.0, 0.0);
        for (var at = 0; at < rows.Length; at++)
        {
            sum += (isFaulty(rows[at]) ? 1 : 0) - expected;
            (length, max) = sum > max ? (at + 1, sum) : (length, max);
        }

        if (length == 0 || rows[length - 1].At < since)
        {
            return null;
        }

        var (now, before) = (GetShares(rows.Take(length)), GetShares(rows.Skip(length)));
        var (pooled, usual) = (now.Concat(before).Average(), before.Average());
        var error = Math.Sqrt(pooled * (1 - pooled) * ((1.0 / now.Length) + (1.0 / before.Length)));
        var affectsTooFew = now.Count(share => share > 0) < minVisitors;
        var isSmallRise = now.Average() < Math.Max(Raise(usual, minLoss), usual + (MinStandardErrors * error));
        if (affectsTooFew || isSmallRise || GetShares(newest.Take(length)).Average() < Raise(usual, minLoss / 2))
        {
            return null;
        }

        // The fault has ended if more visitors in a row were spared than chance explains.
        var spared = GetShares(rows.TakeWhile(row => !isFaulty(row))).Length;
        var during = GetShares(rows.Take(length).SkipWhile(row => !isFaulty(row))).Average();
        if (spared >= MinRecoveredVisitors && Math.Pow(1 - during, spared) < MaxChanceOfRecovery)
        {
            return null;
        }

        var start = rows[length - 1].At;
        var affected = all.FindAll(row => row.At >= start);
        return new Breakage(start, affected.Count(isFaulty), affected.Count, usual);

        double[] GetShares(IEnumerable<Observation> part) =>
            [.. part.GroupBy(row => row.Visitor).Select(own => own.Average(row => isFaulty(row) ? 1.0 : 0))];
    }

    /// <summary>Returns a sentence about the rows, given their name and what is wrong with them.</summary>
    public string Describe(string fault) => FormattableString.Invariant(
        $"Since {Start:yyyy-MM-dd HH:mm} UTC, {Faulty:N0} of {Rows:N0} {fault}, compared with {Before:P0} before.");

    private static double Raise(double share, double loss) => share + (loss * (1 - share));

    // Returns the newest rows first, and so few for each visitor that a bot can neither cause nor hide a rise.
    private static IEnumerable<Observation> Thin(List<Observation> rows)
    {
        var (counts, hour) = (new Dictionary<ulong, int>(), 0L);
        for (var at = rows.Count - 1; at >= 0; at--)
        {
            var row = rows[at];
            if (row.At.Ticks / TimeSpan.TicksPerHour != hour)
            {
                hour = row.At.Ticks / TimeSpan.TicksPerHour;
                counts.Clear();
            }

            if ((counts[row.Visitor] = counts.GetValueOrDefault(row.Visitor) + 1) <= MaxRowsPerHour)
            {
                yield return row;
            }
        }
    }
}
