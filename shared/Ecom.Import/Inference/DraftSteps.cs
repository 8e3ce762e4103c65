using Ecom.Import.Mappings;

namespace Ecom.Import.Inference;

/// <summary>How much the first guess of a table's mapping knows. Each value includes those before it.</summary>
internal enum Guess
{
    Nothing,

    /// <summary>The main columns have common names.</summary>
    Names,

    /// <summary>The mapping was made for this layout, so it also knows what the values mean.</summary>
    Layout,
}

/// <summary>The steps from any first guess to the mapping that is read.</summary>
internal static class DraftSteps
{
    /// <param name="draft">The table.</param>
    /// <param name="parts">The table and those that hold other parts of the same orders.</param>
    /// <param name="hasPriceList">Whether a table of products has prices.</param>
    public static void Run(MappingDraft draft, MappingDraft[] parts, bool hasPriceList)
    {
        // A saved mapping takes the same answers as the table that it was saved for.
        Guess? lastGuess = draft.Mapping.IsCommon ? null : Guess.Layout;
        Step[] steps = draft.Kind switch
        {
            RecordKind.Orders when !draft.IsReturns =>
            [
                new(() => UnreadColumns.AskForStore(draft, parts), Guess.Layout),
                new(() => UnreadColumns.FindProductNames(draft), Guess.Layout),
                new(() => Baskets.Detect(draft, parts), lastGuess),
                new(() => UnreadColumns.AskMeanings(draft), Guess.Names),
                .. GetAmountSteps(draft, parts, hasPriceList),
                new(() => AmountInference.AddShipping(draft, parts), Guess.Names),
                new(() => WordInference.FindStatusColumns(draft), Guess.Names),
                new(() => WordInference.ResolveStatuses(draft)),
                new(() => WordInference.FindReturnFlag(draft), Guess.Layout),
                new(() => UnreadColumns.AskForUnpaid(draft, parts), Guess.Names),
                new(() => WordInference.CheckMissingStatus(draft), Guess.Layout),
            ],
            RecordKind.Products =>
            [
                new(() => StockInference.AssignStoreColumns(draft), Guess.Layout),
                new(() => StockInference.FindStock(draft), Guess.Names),
                new(() => StockInference.AssignShopifyLocations(draft)),
            ],
            RecordKind.Events => [new(() => WordInference.ResolveEvents(draft), Guess.Layout)],
            _ => [],
        };
        foreach (var step in steps.Where(step => step.SettledBy is null || draft.Guess < step.SettledBy))
        {
            step.Run();
        }

        ColumnRoles.Apply(draft);
    }

    private static Step[] GetAmountSteps(MappingDraft draft, MappingDraft[] parts, bool hasPriceList)
    {
        if (draft.Product is null && parts.Any(part => part.Product is not null))
        {
            return [new(() => AmountInference.FindOrderAmounts(draft, parts), Guess.Layout)];
        }

        if (!draft.Mapping.IsCommon)
        {
            return [];
        }

        var isAnswered = AmountInference.IsAmountAnswered(draft);
        Guess? knowsAmounts = isAnswered ? null : Guess.Names;
        return
        [
            new(() => AmountInference.FindAmounts(draft, hasPriceList), Guess.Names),
            new(() => AmountInference.AskForAmount(draft, null), isAnswered ? null : Guess.Nothing),
            new(() => AmountInference.CheckRefunds(draft), knowsAmounts),
            new(() => AmountInference.ResolveWithoutProducts(draft), isAnswered ? null : Guess.Layout),
            new(() => AmountInference.ResolvePrices(draft)),
        ];
    }

    /// <param name="Run">Completes the draft, or asks a question.</param>
    /// <param name="SettledBy">The first guess that already has the step's result; null if none has.</param>
    private sealed record Step(Action Run, Guess? SettledBy = null);
}
