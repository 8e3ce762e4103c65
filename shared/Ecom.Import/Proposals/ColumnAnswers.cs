using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Proposals;

/// <summary>Applies what the owner says about columns, and asks about those that are not read but may matter.</summary>
internal static class ColumnAnswers
{
    private const string Role = "role.";
    private const string Meaning = "meaning.";
    private const string Unread = "unread";
    private const string Refund = OrderState.Refund;

    // In the order in which they are applied.
    private static readonly (string Role, string Label)[] _roles =
    [
        ("order", "The order number"), ("customer", "The buyer"), ("product", "The product"),
        ("currency", "The currency"), ("quantity", "The units sold"), ("returned", "The units returned"),
        ("price", "The price of one unit"), ("linePrice", "The amount of the row's goods"),
        ("subtotal", "The amount of the order's goods"), ("discount", "An amount that is still to be taken off"),
        ("lineDiscountPercent", "A percentage that is still to be taken off"),
        ("shipping", "Shipping that the buyer paid"), ("tax", "Tax on top of the prices"),
        ("includedTax", "Tax within the prices"), (Charges.TaxRate, "The rate of tax"),
        ("fee", "A fee that the buyer paid"),
        ("total", "The order's total"), ("refunded", "Money that was paid back"),
        ("status", "The order's status"), ("type", "Whether the row is a sale, a refund or neither"),
        ("cancelled", "It marks cancelled rows"), (Refund, "It marks refunded rows"),
        (MappingDraft.None, "Nothing that changes a figure"), ("keep", "What it is read as"),
    ];

    /// <summary>Applies the answer column.FIELD. One for all files passes over those that lack the column.</summary>
    public static void ApplyColumn(MappingDraft draft, string target, bool isAlone)
    {
        if (!Targets.IsKnown(target))
        {
            throw new SetupException($"{draft.Name}: there is no field '{target}'. See docs/reference/mappings.md.");
        }

        var id = MappingProposal.GetQuestionId(target);
        var answer = draft.Questions.Find(id);
        var column = draft.Sample.Find(answer);
        var isValid = column is not null || answer == MappingDraft.None;
        if (target == Targets.Product && answer == Baskets.EachColumn && Baskets.FindProductColumns(draft) is not [])
        {
            draft.Questions.Take(id);
            Baskets.UnpackColumns(draft);
        }
        else if (!isValid && (isAlone || draft.Questions.HasOwnAnswer(id)))
        {
            draft.AskColumn(id, $"Which column holds the {FieldLabels.GetNoun(target)}?", draft.GetChoices(target));
        }
        else if (isValid && FieldLabels.Applies(target, draft.Kind))
        {
            draft.Ignore(column is null ? [draft.MatchBest(target), draft[target]] : []);
            draft.Settle(target, column);
            draft.AfterReading.Add(TakeIfRead);
        }

        // The meaning of an amount may still move it to another field, and other answers may overrule it.
        void TakeIfRead()
        {
            if (column is null || draft.GetFields(column) is not [] || column == draft.IncludedDiscount)
            {
                draft.Questions.Take(id);
            }
        }
    }

    /// <summary>Applies the answers role.COLUMN, which overrule all others.</summary>
    public static void ApplyRoles(MappingDraft draft)
    {
        var answers = (
            from prefix in draft.Kind == RecordKind.Orders ? [Role, Meaning] : (string[])[]
            from name in draft.Questions.FindIds(prefix)
            let column = draft.Sample.Find(name)
            where column is not null
            let isOther = prefix == Meaning && draft.Questions.Take(prefix + name) == "other"
            let role = isOther ? MappingDraft.None : AskForRole(draft, prefix + name, column)
            where role is not null
            orderby Array.FindIndex(_roles, one => one.Role == role)
            select (column, role)).ToArray();
        foreach (var target in answers.Where(one => one.role != "keep").SelectMany(one => draft.GetFields(one.column)))
        {
            draft.Set(target);
        }

        Array.ForEach(answers, one => Assign(draft, one.column, one.role));
        if (answers.Select(one => one.role).Where(Targets.IsTax).Distinct().ToArray() is [var basis])
        {
            Charges.SetTax(draft, isIncluded: basis == OptionalFields.Tax);
        }
    }

    /// <summary>Asks about the unread columns that hold a few repeated words or amounts.</summary>
    public static void Review(MappingDraft draft)
    {
        if (draft.Kind != RecordKind.Orders || draft.Mapping.Ignore is null || draft.AwaitsColumn)
        {
            return;
        }

        var unread = draft.Unused.Where(MayMatter).ToArray();
        if (draft.IsSales && draft.Lacks(Targets.Status, Targets.PaymentStatus) && unread.Any(Words.HasStatuses))
        {
            draft.AskColumn("column.status", "Which column tells sales from cancelled, unpaid or refunded rows?",
                unread.Where(Words.HasStatuses));
            return;
        }

        var answer = draft.Questions.Take(Unread);
        if (answer == MappingDraft.None)
        {
            draft.Ignore(unread);
        }
        else if (draft.Sample.Find(answer) is { } named && unread.Contains(named))
        {
            AskForRole(draft, Role + named.Name, named);
        }
        else if (unread is not [])
        {
            draft.Questions.Add(FormatPrompt.Create(Unread,
                "These columns are not read. Does one mark cancelled or refunded rows, "
                    + "or change what was sold or paid?",
                [.. unread.Select(one => (one.Name, Describe(draft, one))), (MappingDraft.None, "None of them")]));
        }
    }

    private static bool MayMatter(SampledColumn column) => column.IsNumber
        ? !column.IsHarmless && column.HasAmounts
        : (!column.IsHarmless || Words.HasStatuses(column))
            && (Words.AreFew(column) || (column.IsKnown && column.Words.Any(word => word.Any(char.IsDigit))));

    // A column that mostly repeats the amount matters where it does not.
    private static string Describe(MappingDraft draft, SampledColumn column)
    {
        var amount = column.IsNumber ? Amounts.GetAmount(draft).Column : null;
        var differing = column.Numbers.Zip(amount?.Numbers ?? []).Where(row => row.First != row.Second).ToArray();
        return differing is [var (own, other), ..] && differing.Length * 2 < column.Values.Length
            ? $"{column.Name} (mostly the same as {amount!.Name}, but {own} where that is {other})"
            : $"{column}";
    }

    private static string? AskForRole(MappingDraft draft, string id, SampledColumn column) =>
        draft.Questions.Ask(id, $"What does the column {column} hold?",
            [.. _roles.Where(one => column.Fits(one.Role) || !Targets.IsAmount(one.Role))]);

    private static void Assign(MappingDraft draft, SampledColumn column, string role)
    {
        switch (role)
        {
            case MappingDraft.None or "keep":
                draft.Ignore(column);
                break;
            case Targets.Cancelled or Refund:
                Words.Mark(draft, column, role);
                break;
            case Targets.Discount or "shipping" or "tax" or OptionalFields.Tax or "fee":
                Charges.Add(draft, role, column);
                break;
            case Charges.TaxRate:
                Charges.SetTaxRate(draft, column);
                break;
            case Targets.Price or Targets.LinePrice:
                Amounts.SetGoods(draft, role, column);
                break;
            default:
                draft.Settle(role, column);
                break;
        }
    }
}
