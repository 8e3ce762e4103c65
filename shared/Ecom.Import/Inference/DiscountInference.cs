using Ecom.Import.Mappings;

namespace Ecom.Import.Inference;

/// <summary>Decides whether a discount is a share, a percentage or an amount, and whether prices include it.</summary>
internal static class DiscountInference
{
    private const string QuestionId = "discount";
    private const string LineDiscount = "lineDiscount";
    private const string Share = "share";
    private const string Percent = "percent";
    private const string OfLine = "line-amount";
    private const string OfOrder = "order-amount";
    private const string Included = "included";
    private const int FullPercent = 100;
    private const int MaxValues = 200;
    private const int MinRowsPerRate = 5;

    private static readonly string[] _targets = [Targets.Discount, Targets.DiscountPercent, LineDiscount];

    public static SampledColumn? FindColumn(MappingDraft draft) =>
        _targets.Select(target => draft[target]).FirstOrDefault(column => column is not null)
        ?? draft.Find(Targets.Discount) ?? draft.Find(Targets.Discount, isLoose: true);

    public static void MarkIncluded(MappingDraft draft, SampledColumn discount, SampledColumn? amount)
    {
        Array.ForEach(_targets, target => draft.Set(target, null));
        draft.Explained.Add(discount);
        draft.Notes.Add($"{discount.Name} is already taken off {amount?.Name ?? "the prices"}.");
    }

    public static void Resolve(MappingDraft draft)
    {
        if (FindColumn(draft) is not { } column || _targets.Any(draft.IsAnswered))
        {
            return;
        }

        string[] texts = [.. draft.Sample.ReadAll(column).Distinct().Take(MaxValues)];
        double[] values =
            [.. SampledColumn.ParseNumbers(texts).OfType<double>().Select(Math.Abs).Where(one => one > 0)];
        var hasSign = texts.Any(text => text.EndsWith('%'));
        var isRate = hasSign || column.Terms.Overlaps([Percent, "rate"]);
        var isAmount = column.Terms.Overlaps(["amount", "total", "cents"]);
        // In a column with "10%" and "5.00", only the values with a sign are percentages.
        var isMixed = hasSign && draft.Product is not null && !column.Terms.Overlaps([Percent, "rate"])
            && texts.Any(text => IsNotZero(text) && !text.EndsWith('%'));
        var areFractions = values.All(value => value <= 1) && values.Any(value => value < 1);
        bool MayBePerLine() => AmountInference.VariesWithinOrders(draft, column)
            || draft.Sample.GroupRows(draft[Targets.Order]).Length == 0 || draft[Targets.Time] is null;
        var likely = isMixed ? OfLine
            : !hasSign && !isAmount && areFractions ? Share
            : isRate || (!isAmount && LooksLikePercent(column, values)) ? Percent
            : draft.Product is not null && MayBePerLine() ? OfLine
            : OfOrder;
        var isAnswered = draft.FindAnswer(QuestionId) is not null;
        if (!isAnswered && (values.Length == 0 || IsReadByPreset(draft, column, likely, isRate)))
        {
            return;
        }

        var amount = draft[Targets.Price] ?? draft[Targets.LinePrice];
        var isIncluded = amount is null ? null : IsIncluded(draft, amount, column, likely);
        // Gross sales are before discounts, but a gross total may only be one with tax.
        var mayBeIncluded = isIncluded ?? (amount is not null && !amount.Terms.IsSupersetOf(["gross", "sale"])
            && (draft[Targets.Price] is null || amount.Terms.Contains("net")));
        var isClear = isIncluded == true || (!mayBeIncluded && !column.IsUnknown && !column.Terms.Contains("unit")
            && (isRate || (isAmount && (likely == OfLine || draft.Product is null))));
        var suggested = mayBeIncluded ? Included : likely;
        Apply(draft, column, amount, hasSign, isClear && !isAnswered ? suggested : draft.Ask(QuestionId,
            $"The column {column.Name} has values such as {texts.FirstOrDefault(IsNotZero)}. What are they?", suggested,
            (Share, "A share of the price: 0.2 is 20% off"), (Percent, "A percentage: 20 is 20% off"),
            (OfLine, "An amount off the line"), (OfOrder, "An amount off the whole order"),
            (Included, "A discount that is already taken off the prices")));
    }

    private static bool IsNotZero(string text) => text.AsSpan().ContainsAnyInRange('1', '9');

    // A few round rates recur on lines of any value.
    private static bool LooksLikePercent(SampledColumn column, double[] values) =>
        values.All(value => value <= FullPercent && value % 1 == 0) && values.Length > 1
        && column.Numbers.Count(value => value > 0) >= values.Length * MinRowsPerRate;

    // Presets read amounts and percentages, and compare them with line totals.
    private static bool IsReadByPreset(MappingDraft draft, SampledColumn column, string likely, bool isRate) =>
        !draft.Unused.Contains(column) && (likely is OfLine or OfOrder || (likely == Percent && isRate)
            || (likely == Percent && draft[Targets.Price] is not null && draft[Targets.LinePrice] is not null));

    private static bool? IsIncluded(MappingDraft draft, SampledColumn amount, SampledColumn discount, string unit)
    {
        return AmountInference.IsSteadier(draft, row => unit switch
        {
            Share => Price(row) / (1 - Off(row)),
            Percent => Price(row) / (1 - (Off(row) / FullPercent)),
            _ => Price(row) + (Off(row) / AmountInference.GetQuantity(draft, row)),
        }, Price);

        double Off(int row) => Math.Abs(discount.Numbers[row] ?? 0);
        double? Price(int row) =>
            amount.Numbers[row] / (amount == draft[Targets.Price] ? 1 : AmountInference.GetQuantity(draft, row));
    }

    private static void Apply(
        MappingDraft draft, SampledColumn column, SampledColumn? amount, bool hasSign, string? meaning)
    {
        Array.ForEach(_targets, target => draft.Set(target, null));
        if (meaning == Included)
        {
            MarkIncluded(draft, column, amount);
            return;
        }

        draft.Set(meaning switch { OfOrder => Targets.Discount, OfLine => LineDiscount, _ => Targets.DiscountPercent },
            column);
        if (meaning == Share && !hasSign)
        {
            draft.Scale(Targets.DiscountPercent, FullPercent);
            draft.Notes.Add($"{column.Name} is a share of the price: 0.2 is 20% off.");
        }
    }
}
