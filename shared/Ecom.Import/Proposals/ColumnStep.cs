using Ecom.Import.Mappings;

namespace Ecom.Import.Proposals;

/// <summary>Lists the choices that the owner confirms for a table that is no known export.</summary>
internal sealed class ColumnStep(MappingDraft draft)
{
    private const string NoColumn = "No column";

    public static StepField[] Create(MappingDraft draft) =>
        !draft.Mapping.IsCommon || draft.IsReturns ? [] : [.. new ColumnStep(draft).List().OfType<StepField>()];

    private StepField?[] List() => draft.Kind switch
    {
        RecordKind.Orders =>
        [
            Column("Order", [Targets.Order], "No column: buyer and time make an order"),
            Column("Date", [Targets.Time], NoColumn),
            Column("Product", [Targets.Product, Targets.Name], NoColumn),
            draft.Mapping.Packed?.Line is null ? Column("Quantity", [Targets.Quantity], "No column: one unit") : null,
            Column("Amount", Amounts.AmountId, Targets.Price, Amounts.GetAmount(draft).Column, NoColumn),
            Choice("The amount is for", Amounts.ScopeId, Amounts.GetAmount(draft), Amounts.Scopes),
            Column("Status", [Targets.Status, Targets.PaymentStatus], "No column: every row is a sale"),
            draft[Targets.Cancelled] is null ? null : Column("Cancelled rows", [Targets.Cancelled]),
            Column("Refunded amount", ["refunded"]),
            Column("Buyer", [Targets.Customer, Targets.Email]),
            Column("Discount", Charges.DiscountFields),
            Choice("The discount is", Charges.Discount, Charges.GetDiscount(draft), Charges.Discounts),
            Column("Shipping", Charges.ShippingFields),
            Column("Tax", Charges.TaxFields),
            Choice("The tax is", Charges.Tax, Charges.GetTax(draft), Charges.Taxes),
            Amounts.GetAmount(draft).Scope == "order" ? null : Column("Order total to check against", [Amounts.Total]),
        ],
        RecordKind.Products =>
        [
            Column("Product id", [Targets.Product], "The name is the id"), Column("Name", [Targets.Name], NoColumn),
            Column("Price", [Targets.Price], NoColumn), Column("Stock", ["stock"], NoColumn),
            .. ((string[])["category", "brand", "cost", "active"]).Select(one => Column(FieldLabels.Get(one), [one])),
        ],
        _ => [],
    };

    // Where a choice can stand for several fields, a new answer must replace the one that was given before.
    private StepField Column(string label, string[] targets, string? without = null)
    {
        var target = Array.Find(targets, draft.IsSettled) ?? Array.Find(targets, one => draft[one] is not null)
            ?? targets[0];
        return Column(label, MappingProposal.GetQuestionId(target), target, draft.Find(targets), without);
    }

    private StepField Column(string label, string id, string target, SampledColumn? column, string? without) => new(
        label,
        Questions.GetId(draft.Name, id),
        column?.Name ?? MappingDraft.None,
        [.. draft.GetChoices(target).Append(column).Select(one => one?.Name).OfType<string>()
            .Union([MappingDraft.None])])
    {
        IsOptional = without is null,
        Labels = new Dictionary<string, string> { [MappingDraft.None] = without ?? NoColumn },
    };

    private StepField? Choice(string label, string id, (SampledColumn? Column, string Value) read,
        (string Choice, string)[] choices) =>
        read.Column is null ? null
            : new(label, Questions.GetId(draft.Name, id), read.Value,
            [.. choices.Select(one => one.Choice)]) { Labels = choices.ToDictionary() };
}
