using Ecom.Import.Mappings;

namespace Ecom.Import.Inference;

/// <summary>Decides what a table holds.</summary>
internal static class TableKinds
{
    public const string QuestionId = "holds";

    /// <summary>Sets the kind if the table shows it, and discards a common preset that fits only by chance.</summary>
    public static void Detect(MappingDraft draft, IReadOnlyList<MappingDraft> drafts)
    {
        if (draft.FindAnswer(QuestionId) is not null)
        {
            Ask(draft);
            return;
        }

        if (ReturnInference.HoldsReturns(draft, drafts))
        {
            ReturnInference.Start(draft);
            return;
        }

        var kind = draft.IsFixed ? draft.Kind : Infer(draft.Sample, isAlone: drafts.Count == 1);
        var isRight = draft.IsFixed || draft.Kind switch
        {
            null => false,
            RecordKind.Orders when draft.Product is not null => kind != RecordKind.Events,
            RecordKind.Orders => kind is not (RecordKind.Events or RecordKind.Other) && !HasLines(draft),
            _ => kind is not (RecordKind.Orders or RecordKind.Events or RecordKind.Other)
                && (draft.Product?.IsUnique != false || !draft.Sample.Columns.Any(one => one.IsTime && !one.IsNumber)
                    || draft.Kind == RecordKind.Customers || kind == draft.Kind),
        };
        if (!isRight)
        {
            draft.Start(kind);
        }
    }

    public static void Ask(MappingDraft draft)
    {
        var columns = draft.Sample.Columns;
        var hasTime = columns.Any(column => column.IsTime);
        var isPriceList = !hasTime || (!Has(draft.Sample, Targets.Quantity, Targets.Customer) && columns[0].IsUnique);
        var suggested = isPriceList && Has(draft.Sample, Targets.Price) ? (hasTime ? null : "products")
            : !hasTime ? null
            : Has(draft.Sample, "rating") || Has(draft.Sample, Targets.Event) ? "events" : "orders";
        Ask(draft, "This is no known export. What are its rows?", suggested);
    }

    public static void Ask(MappingDraft draft, string text, string? suggested)
    {
        var answer = draft.Ask(QuestionId, text, suggested,
            ("orders", "Orders or their lines"), ("products", "Products"), ("customers", "Customers"),
            ("events", "Behaviour, such as views and ratings"), ("payments", "Payments"),
            (ReturnInference.Returns, "Returns or refunds of orders"),
            ("other", "Something else, which is not imported"));
        if (answer == ReturnInference.Returns)
        {
            ReturnInference.Start(draft);
            return;
        }

        var kind = answer is null ? RecordKind.Other : Enum.Parse<RecordKind>(answer, ignoreCase: true);
        if (kind != draft.Kind)
        {
            draft.Start(kind);
        }
    }

    private static bool HasLines(MappingDraft draft) =>
        Has(draft.Sample, Targets.Product, Targets.Quantity, Targets.Price)
        || MappingDraft.Match(draft.Sample.Columns, Targets.Name).Any(column => column.Terms.Contains("product"))
        || (draft[Targets.Type] is null && draft["total"] is { } total
            && AmountInference.VariesWithinOrders(draft, total));

    private static RecordKind? Infer(TableSample table, bool isAlone)
    {
        var subject = NameTerms.Parse(table.Stem);
        var hasTime = Has(table, Targets.Time) || table.Columns.Any(column => column.IsTime);
        if (hasTime && table.Columns.Any(WordInference.HoldsEvents))
        {
            return RecordKind.Events;
        }

        return (isAlone ? null : InferFromName(subject, table)) ?? InferFromColumns(table, subject, hasTime)
            ?? (InferFromName(subject, table) is not RecordKind.Other and var named ? named : null);
    }

    private static RecordKind? InferFromName(HashSet<string> subject, TableSample table)
    {
        var isSales = subject.Overlaps(["order", "sale"]);
        var hasSales = Has(table, Targets.Quantity) && Has(table, Targets.Time);
        if (subject.Contains("refund") && Has(table, Targets.Order))
        {
            return !hasSales && (Has(table, "refunded") || table.Columns.Any(WordInference.IsReturnFlag))
                ? RecordKind.Orders : RecordKind.Other;
        }

        return subject.Overlaps(["entity", "paid", "shipping", "category", "brand", "region", "status"]) && !hasSales
                ? RecordKind.Other
            : isSales ? RecordKind.Orders
            : hasSales || Has(table, Targets.Order, Targets.Event) ? null
            : subject.Contains("product") && !Has(table, Targets.Customer) ? RecordKind.Products
            : subject.Contains("customer") && !Has(table, Targets.Product) ? RecordKind.Customers
            : null;
    }

    private static RecordKind? InferFromColumns(TableSample table, HashSet<string> subject, bool hasTime)
    {
        var hasProduct = Has(table, Targets.Product, Targets.Name);
        var hasPerson = Has(table, Targets.Customer, Targets.Email, Targets.Visitor);
        var hasMoney = Has(table, Targets.Price, Targets.LinePrice);
        var hasQuantity = Has(table, Targets.Quantity);
        if (hasTime && hasPerson && hasProduct && Has(table, Targets.Event))
        {
            return hasMoney ? null : RecordKind.Events;
        }

        if (Has(table, Targets.Order))
        {
            var isPurchasing = !hasPerson && !hasProduct && table.Columns.Any(column => column.Is("entity"));
            return (hasTime || hasProduct || hasQuantity) && !isPurchasing ? RecordKind.Orders : null;
        }

        if (Has(table, Targets.Time) && hasMoney && hasProduct && !Has(table, "stock") && (hasPerson
            || (hasQuantity && !subject.Overlaps(["product", "stock"]))))
        {
            return RecordKind.Orders;
        }

        var hasName = hasProduct || table.Columns.Any(column => column.Is("name"));
        return hasName && !hasTime && !hasPerson && !hasQuantity && Has(table, Targets.Price, "stock")
            ? RecordKind.Products : null;
    }

    public static bool Has(TableSample table, params string[] targets) =>
        targets.Any(target => MappingDraft.Match(table.Columns, target).Length > 0);
}
