using static System.FormattableString;

namespace Ecom.Training.DataChecks;

/// <summary>Fails if events have recently begun to name products that are not in the catalogue.</summary>
internal static class UnknownProductsCheck
{
    public const string Name = "unknown-products";

    private const double MinLoss = 0.25;
    private const int MinVisitors = 10;
    private const double MinCoverage = 0.25;
    private const int MaxIdLength = 60;

    public static DataCheckResult Skipped { get; } =
        new(Name, DataCheckResult.Skipped, "The shop has no catalogue, or the model does not use it.");

    /// <summary>Returns whether the catalogue covers enough of an average day to learn from it alone.</summary>
    public static bool IsCovered(List<Observation> rows)
    {
        var known = rows.Where(row => !IsUnknown(row)).CountBy(row => row.At.Date).ToDictionary();
        return rows.CountBy(row => row.At.Date).Average(day => (double)known.GetValueOrDefault(day.Key) / day.Value)
            >= MinCoverage;
    }

    public static DataCheckResult Run(List<Observation> rows, DateTime since, bool isCovered)
    {
        var unknown = rows.FindAll(IsUnknown);
        if (unknown.Count == 0)
        {
            return new(Name, DataCheckResult.Passed, "Every product is in the catalogue.");
        }

        // A rare kind can break alone. A new kind has no past of its own, so all kinds are also tested together.
        var parts = Breakage.ListFaultyKinds(rows, since, IsUnknown)
            .Select(kind => ($"{kind} events", rows.FindAll(row => row.Kind == kind)))
            .Append(("events", rows));
        foreach (var (events, part) in parts)
        {
            if (Breakage.Find(part, since, IsUnknown, MinLoss, MinVisitors) is { } found)
            {
                return new(Name, DataCheckResult.Failed, found.Describe($"{events} name unknown products")
                    + $" {ListExamples(part.Where(row => row.At >= found.Start && IsUnknown(row)))} Send the "
                    + "catalogue's ids in events, or add these products to the catalogue.");
            }
        }

        return new(
            Name,
            DataCheckResult.Warning,
            Invariant($"{unknown.Count:N0} of {rows.Count:N0} events name unknown products. {ListExamples(unknown)} ")
                + (isCovered ? "They were left out." : "They were kept, because the catalogue is mostly incomplete."));
    }

    private static bool IsUnknown(Observation row) => row.UnknownProduct is not null;

    private static string ListExamples(IEnumerable<Observation> unknown)
    {
        var ids = unknown.CountBy(row => row.UnknownProduct!)
            .OrderByDescending(id => id.Value).ThenBy(id => id.Key, StringComparer.Ordinal).Take(3)
            .Select(id => $"'{string.Concat(id.Key.EnumerateRunes().Take(MaxIdLength))}'");
        return $"Examples: {string.Join(", ", ids)}.";
    }
}
