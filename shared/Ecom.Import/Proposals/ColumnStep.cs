using Ecom.Import.Mappings;

namespace Ecom.Import.Proposals;

/// <summary>Shows how a table is read, with the choices that the owner confirms unless it is a known export.</summary>
internal sealed class ColumnStep(MappingDraft draft)
{
    private const string NoColumn = "No column";

    public static MappingProposal Propose(MappingDraft draft)
    {
        var step = new ColumnStep(draft);
        ProposedColumn[] columns = [.. draft.AllColumns.Select(step.Describe)];
        return new(draft.Name, draft.Mapping, draft.IsUnchanged, columns)
        {
            Fields = [.. FieldLabels.GetFields(draft.Kind).Select(target => step.Describe(target, columns))],
            Step = draft.Mapping.IsCommon && !draft.IsReturns ? [.. step.List().OfType<StepField>()] : [],
        };
    }

    // A field that joins columns is listed with the joined column, rather than with its parts.
    private ProposedColumn Describe(SampledColumn column) => new(column.Name, column.Examples,
        [.. draft.GetFields(column).Where(target => column.Parts is not [] || draft[target]!.Parts is [])]);

    private ProposedField Describe(string target, ProposedColumn[] columns) => new(
        target,
        FieldLabels.Get(target),
        Array.Find(columns, column => column.Fields.Contains(target))?.Name,
        draft.Questions.GetId(MappingProposal.GetQuestionId(target)))
    {
        Choices = [.. draft.GetChoices(target).Select(column => column.Name)],
    };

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
            Column("Buyer", [Targets.Customer, Targets.Email], NoColumn),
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
        draft.Questions.GetId(id),
        column?.Name ?? MappingDraft.None,
        [.. draft.GetChoices(target).Append(column).Select(one => one?.Name).OfType<string>()
            .Union([MappingDraft.None])])
    {
        IsOptional = without is null,
        Labels = new Dictionary<string, string> { [MappingDraft.None] = without ?? NoColumn },
    };

    private StepField? Choice(
        string label, string id, (SampledColumn? Column, string Value) read, (string Choice, string)[] choices)
    {
        var field = new StepField(label, draft.Questions.GetId(id), read.Value, [.. choices.Select(one => one.Choice)]);
        return read.Column is null ? null : field with { Labels = choices.ToDictionary() };
    }
}
