using Ecom.Import.Mappings;

namespace Ecom.Import.Inference;

/// <summary>Finds the counts and locations in a stock list.</summary>
internal static class StockInference
{
    private const string Stock = "stock";

    public static void AssignShopifyLocations(MappingDraft draft)
    {
        if (draft.Recognised is { Name: "shopify-inventory", Header: null }
            && draft.Lacks(Stock, Targets.Location))
        {
            // This layout ends with one column for each location.
            foreach (var column in draft.Unused.SkipWhile(one => one.Key != "coo").Skip(1).ToArray())
            {
                draft.Fill(Targets.StockAt + column.Name, column);
                draft.AddWords(Targets.StockAt + column.Name, [("not stocked", "")]);
            }
        }
    }

    // Tills such as Loyverse have "Price [Leeds]" and "In stock [Leeds]" for each store.
    public static void AssignStoreColumns(MappingDraft draft)
    {
        foreach (var column in draft.Lacks(Stock) ? draft.Unused.ToArray() : [])
        {
            if (column.Name.Split('[', ']') is ["In stock ", [_, ..] store, ""])
            {
                draft.Fill(Targets.StockAt + store, column);
                draft.Fill(Targets.Price, draft.Unused.FirstOrDefault(one => one.Name == $"Price [{store}]"));
                draft.AddWords(Targets.Price, [("variable", "")]);
            }
        }
    }

    public static void FindStock(MappingDraft draft)
    {
        if (draft.Lacks(Stock, Targets.Price, "category") && draft.Unused.FirstOrDefault(
            column => column.IsInteger && column.IsUnknown && !column.Terms.Contains("id")) is { } count)
        {
            draft.AskColumn(Stock, count);
        }

        // If each product has only one row, its location may be a shelf.
        if (draft[Stock] is not null
            && draft.Unused.FirstOrDefault(IsLocation) is { } location && draft.Product is { } product
            && draft.Sample.ReadAll(product).CountBy(id => id).Any(rows => rows.Value > 1))
        {
            draft.Fill(Targets.Location, location);
        }
    }

    private static bool IsLocation(SampledColumn column) =>
        column.Key is "warehouse" or "warehouseid" or "warehousename" or "lagerort"
        || (column.Terms.Contains("store") && column.Terms.IsSubsetOf(["entity", "store", "id", "name"]));
}
