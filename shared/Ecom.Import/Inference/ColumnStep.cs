using Ecom.Import.Mappings;

namespace Ecom.Import.Inference;

/// <summary>Lists the choices that the owner confirms for a table that is no known export.</summary>
internal sealed class ColumnStep(MappingDraft draft)
{
    private const string None = MappingProposal.NoColumn;

    public static StepField[] Create(MappingDraft draft) =>
        !draft.Mapping.IsCommon || draft.IsReturns ? [] : [.. new ColumnStep(draft).List().OfType<StepField>()];

    private StepField?[] List() => draft.Kind switch
    {
        RecordKind.Orders => [.. ListMain(), .. ListOptional().Select(MakeOptional)],
        RecordKind.Products =>
        [
            Column("Product id", "The name is the id", Targets.Product), Column("Name", "No column", Targets.Name),
            Column("Price", "No column", Targets.Price), Column("Stock", "No column", "stock"),
            .. ((string[])["category", "brand", "cost", "active"])
                .Select(target => MakeOptional(Column(FieldLabels.Get(target), "No column", target))),
        ],
        _ => [],
    };

    private StepField?[] ListMain()
    {
        var (amount, scope) = AmountInference.GetAmount(draft);
        return
        [
            Column("Order", "No column: buyer and time make an order", Targets.Order),
            Column("Date", draft[Targets.Time] is null ? "No column" : null, Targets.Time),
            Column("Product", "No column", Targets.Product, Targets.Name),
            draft.Mapping.Packed?.Line is null ? Column("Quantity", "No column: one unit", Targets.Quantity) : null,
            Column("Amount", "No column", Targets.Price, AmountInference.AmountQuestion, amount) with
            {
                Partner = GetId(AmountInference.ScopeQuestion),
            },
            Choice("The amount is for", AmountInference.ScopeQuestion, scope, AmountInference.Scopes) with
            {
                Partner = GetId(AmountInference.AmountQuestion),
            },
            Column("Status", "No column: every row is a sale", Targets.Status, Targets.PaymentStatus),
        ];
    }

    private StepField?[] ListOptional()
    {
        var (discount, meaning) = DiscountInference.GetDiscount(draft);
        var discountId = MappingProposal.GetQuestionId(FindField(DiscountInference.Fields));
        return
        [
            Column("Buyer", "No column", Targets.Customer, Targets.Email),
            Column("Discount", "No column", Targets.Discount, discountId, discount),
            discount is null ? null
                : Choice("The discount is", DiscountInference.QuestionId, meaning, DiscountInference.Meanings),
            Column("Shipping", "No column", "shipping", "lineShipping", OptionalFields.Shipping),
            Column("Tax added to prices", "No column", "tax", "lineTax"),
            draft[OptionalFields.Tax] is null ? null : Column("Tax within prices", "No column", OptionalFields.Tax),
            draft[Targets.Price] is null || draft[Targets.LinePrice] is null ? null
                : Column("Line total after discounts", "No column", Targets.LinePrice),
            AmountInference.GetAmount(draft).Column == draft["total"] && draft["total"] is not null ? null
                : Column("Order total to check against", "No column", "total"),
        ];
    }

    private static StepField? MakeOptional(StepField? field) => field is null ? null : field with { IsOptional = true };

    // Where a choice can stand for several fields, a new answer must replace the one that was given before.
    private string FindField(string[] targets) =>
        Array.Find(targets, target => draft[target] is not null && IsAnswered(target))
        ?? (targets == DiscountInference.Fields ? Array.Find(targets, IsAnswered) : null)
        ?? Array.Find(targets, target => draft[target] is { Filled: [_, ..] }) ?? targets[0];

    private bool IsAnswered(string target) => draft.FindAnswer(MappingProposal.GetQuestionId(target)) is not null;

    private string GetId(string id) => Questions.GetId(draft.Name, id);

    private StepField Column(string label, string? without, params string[] targets)
    {
        var target = FindField(targets);
        return Column(label, without, target, MappingProposal.GetQuestionId(target), draft[target]);
    }

    private StepField Column(string label, string? without, string target, string id, SampledColumn? column)
    {
        var names = draft.GetChoices(target).Append(column).OfType<SampledColumn>().Select(one => one.Name).Distinct();
        return new StepField(label, GetId(id), column?.Name ?? None, [.. without is null ? names : names.Append(None)])
        {
            Labels = new Dictionary<string, string> { [None] = without ?? "" },
        };
    }

    private StepField Choice(string label, string id, string value, (string Choice, string Label)[] choices) =>
        new(label, GetId(id), value, Array.ConvertAll(choices, one => one.Choice)) { Labels = choices.ToDictionary() };
}
