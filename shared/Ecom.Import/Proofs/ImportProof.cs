using Ecom.Import.Mappings;
using Ecom.Import.Orders;
using Ecom.Import.Proposals;
using Ecom.Import.Reading;

namespace Ecom.Import.Proofs;

/// <summary>Whether the lines add up to the totals that the files state.</summary>
/// <param name="Verdict">"confirmed", "contradicted", or "unconfirmed" if the files cannot tell.</param>
/// <param name="Warnings">Unanswered questions about what contradicts the reading. They stop the import.</param>
public sealed record ImportProof(string Verdict, IReadOnlyList<FormatPrompt> Warnings)
{
    public const string Confirmed = "confirmed";
    public const string Contradicted = "contradicted";
    public const string Unconfirmed = "unconfirmed";

    // Every real export has a few edited orders.
    private const decimal MaxDifferingShare = 0.05m;
    private const decimal MaxGapShare = 0.01m;

    /// <summary>Up to 20 of the orders that do not add up.</summary>
    public IReadOnlyList<OrderDifference> Differences { get; init; } = [];

    /// <summary>The verdict as a sentence.</summary>
    public string Summary => Verdict switch
    {
        Contradicted => "The file's own totals contradict this reading.",
        Confirmed => "The file's own totals confirm this reading.",
        _ when Differences is [] => "The file has no totals that confirm this reading. Compare it with your shop's.",
        _ => "Some orders don't add up to the total that the file states for them.",
    };

    /// <returns>Null if the files have neither sales nor warnings.</returns>
    internal static ImportProof? Create(History history, IReadOnlyList<MappingDraft> drafts)
    {
        AskForFailingFields(history, drafts);
        var figures = history.Figures;
        var empty = figures.LeftOut.GetValueOrDefault(HistoryTotals.WithoutGoods);
        var sales = drafts.Where(one => one is { Kind: RecordKind.Orders or RecordKind.Events, IsReturns: false })
            .OrderBy(one => one["total"] is null).ToArray();
        if (figures.SalesByDay.Count + empty == 0 || sales is not [var first, ..])
        {
            return GetWarnings() is [_, ..] warnings ? new ImportProof(Unconfirmed, warnings) : null;
        }

        var sums = figures.Currencies.Aggregate(new OrderSums(), (all, one) => all.Add(one.Value.Sums));
        var isChecked = sums.CheckedOrders * 2 > figures.Currencies.Sum(one => one.Value.Sales);
        var addsUp = sums.DifferingOrders == 0 || (sums.DifferingOrders <= sums.CheckedOrders * MaxDifferingShare
            && Math.Abs(sums.Unexplained) <= sums.Total * MaxGapShare);

        // The columns of a known export are beyond doubt, so its differences are those of the orders.
        var isKnown = sales.All(one => one is { IsPreset: true, LostColumns: [] });
        var isContradicted = !addsUp && !isKnown;
        var hasAmounts = sales.Any(one => Amounts.GetAmount(one).Column is { Filled: not [] });
        Warn(first, "totals",
            empty * 5 > figures.Orders ? $"Orders without a quantity or goods: {empty}."
            : sums.Total == 0 && hasAmounts ? "All sales have the value 0."
            : isContradicted ? $"{sums.DifferingOrders} of {sums.CheckedOrders} orders don't add up to their stated "
                + "total. Check what the amount is for, and the columns of discount, shipping and tax."
            : null);
        Warn(first, "period", DateSigns.Describe(figures, first[Targets.Time], isKnown));
        Array.ForEach(sales, draft => Warn(draft, "orders", DescribeRoundedIds(draft)));
        Warn(first, "orders", figures.SpreadLines * 10 <= figures.SentLines || first[Targets.Event] is not null ? null
            : $"{figures.SpreadLines} rows share their order number with rows of another day. Check its column.");
        return new(isContradicted ? Contradicted : isChecked && addsUp ? Confirmed : Unconfirmed, GetWarnings())
        {
            Differences = figures.Differences,
        };

        FormatPrompt[] GetWarnings() => [.. drafts.SelectMany(draft => draft.Warnings)];
    }

    private static void Warn(MappingDraft draft, string id, string? text)
    {
        draft.Questions.Take(id);
        if (text is not null)
        {
            draft.Warn(id, text, ("keep", "Import it as it is"));
        }
    }

    private static void AskForFailingFields(History history, IReadOnlyList<MappingDraft> drafts)
    {
        foreach (var ((table, field), _) in history.Rejected.ByField.Where(one => one.Value * 2 > one.Key.Table.Rows))
        {
            if (drafts.FirstOrDefault(one => one.Sample.Table == table.Table) is { } draft && !draft.IsSettled(field))
            {
                draft.Warn(
                    MappingProposal.GetQuestionId(field),
                    $"Most rows are rejected because of their {FieldLabels.GetNoun(field)}. Which column holds it?",
                    MappingDraft.ToChoices(draft.GetChoices(field)));
            }
        }
    }

    private static string? DescribeRoundedIds(MappingDraft draft) =>
        ((string[])[Targets.Order, Targets.Product, Targets.Customer]).Select(target => draft[target])
            .FirstOrDefault(column => column?.Mostly(id => id is [>= '1' and <= '9', 'E', '+', ..]) == true) is { } ids
            ? $"A spreadsheet has rounded the ids in {ids.Name}, so different ones count as one. Export them as "
                + "text, or choose another column."
            : null;
}
