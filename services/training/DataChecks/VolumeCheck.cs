using static System.FormattableString;

namespace Ecom.Training.DataChecks;

/// <summary>Fails if much of the history is gone, and warns if little new data arrives.</summary>
internal static class VolumeCheck
{
    public const string Name = "volume";

    private const int MinWeeklyRows = 100;
    private const int MinSilentDays = 2;
    private const int RecentDays = 28;

    /// <param name="rows">The rows, oldest first.</param>
    /// <param name="trained">The champion's data, if there is any to compare with.</param>
    /// <param name="isCovered">Whether rows with unknown products are left out of training.</param>
    /// <param name="now">The time of the run.</param>
    public static DataCheckResult Run(List<Observation> rows, DataSet? trained, bool isCovered, DateTime? now)
    {
        var last = rows[^1].At;
        var recent = rows.FindAll(row => row.At > last.AddDays(-RecentDays));

        // Products that were discontinued long ago are no loss.
        var lacksProducts = isCovered && recent.Count(row => row.UnknownProduct is not null) > recent.Count / 2;
        if (trained is not null && DescribeLoss(rows, trained, lacksProducts) is { } loss)
        {
            return new(Name, DataCheckResult.Failed, loss);
        }

        // An imported history also ends in the past, and training on it again does no harm.
        var pause = recent.Zip(recent.Skip(1), (one, next) => (next.At - one.At).TotalDays).DefaultIfEmpty().Max();
        if ((now - last)?.TotalDays > Math.Max(MinSilentDays, 2 * pause))
        {
            return new(
                Name,
                DataCheckResult.Warning,
                Invariant($"There are {rows.Count:N0} rows, but none since {last:yyyy-MM-dd HH:mm} UTC. ")
                    + "If the shop sends live events, check that they arrive.");
        }

        var weeks = rows.CountBy(row => (last - row.At).Days / 7).ToDictionary();
        var usual = Enumerable.Range(1, 4).Min(week => weeks.GetValueOrDefault(week));
        var text = Invariant($"There are {rows.Count:N0} rows, {weeks[0]:N0} of them in the week to {last:yyyy-MM-dd}");
        return usual >= MinWeeklyRows && weeks[0] < usual / 4
            ? new(Name, DataCheckResult.Warning, Invariant($"{text}. The weeks before had at least {usual:N0} each."))
            : last <= trained?.To.UtcDateTime
                ? new(Name, DataCheckResult.Passed, $"{text}. None is newer than the champion's data.")
                : new(Name, DataCheckResult.Passed, $"{text}.");
    }

    private static string? DescribeLoss(List<Observation> rows, DataSet trained, bool lacksProducts)
    {
        var from = trained.From.UtcDateTime;
        var count = rows.Count(row => row.At >= from && !(lacksProducts && row.UnknownProduct is not null));

        // Retention removes the start of a long history.
        var hasExpired = rows[0].At > from.AddDays(30) && rows[0].At < rows[^1].At.AddYears(-1);
        return count >= trained.Rows / 2 || hasExpired
            ? null
            : Invariant($"There are only {count:N0} usable rows since {from:yyyy-MM-dd}, ")
                + Invariant($"but the champion was trained on {trained.Rows:N0}. ")
                + (lacksProducts
                    ? "Add the unknown products to the catalogue."
                    : "Wait until any rebuild or restore has finished, or import the history again.");
    }
}
