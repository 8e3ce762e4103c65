namespace Ecom.Training.DataChecks;

/// <summary>Fails if a field has recently lost nearly all of its values.</summary>
internal static class MissingValuesCheck
{
    public const string Payment = "payment";
    public const string Name = "missing-values";

    // A sale brings many guests, so a smaller loss of customer ids can be genuine.
    private const double MinLoss = 0.9;
    private const int MinVisitors = 30;

    // Many features of a payment are missing for every new customer. Only the others show a fault.
    private const double MaxUsuallyMissing = 0.05;

    public static DataCheckResult Run(List<Observation> rows, DateTime since, IReadOnlyList<string> fields)
    {
        var faults =
            from kind in Breakage.ListFaultyKinds(rows, since, row => row.Missing is not null)
            let part = rows.FindAll(row => row.Kind == kind)
            from field in fields.Index()
            let found = Breakage.Find(part, since, row => row.Missing?[field.Index] == true, MinLoss, MinVisitors)
            where found is not null && (kind != Payment || found.Before <= MaxUsuallyMissing)
            select found.Describe($"{kind} events have no {field.Item}");
        return string.Join(' ', faults.Take(3)) is { Length: > 0 } text
            ? new(Name, DataCheckResult.Failed, $"{text} Make the shop send these values again.")
            : new(Name, DataCheckResult.Passed, "No field has lost its values.");
    }
}
