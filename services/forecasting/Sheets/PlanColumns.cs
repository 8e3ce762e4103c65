using Ecom.Import;
using Ecom.Import.Mappings;
using F23.StringSimilarity;

namespace Ecom.Forecasting.Sheets;

/// <summary>Recognises the columns of one kind of sheet by their names or by common headings.</summary>
internal sealed class PlanColumns(string[] required, string[] optional)
{
    private const int MinTypoLength = 7;

    // If several headings fit one column, the earliest in its list wins.
    private static readonly Dictionary<string, string> _headings = new()
    {
        ["productId"] = $"{GetImported("product")}|Part number|Part no|Product|Item|Article|Artikel|Code|ID",
        ["products"] = $"SKUs|Product IDs|{GetImported("product")}|Product|Items|Item",
        ["category"] = GetImported("category"),
        ["currency"] = GetImported("currency"),
        ["quantity"] = $"{GetImported("quantity")}|Order quantity|Order qty|Ordered|Ordered qty|Bestellmenge",
        ["price"] = $"New price|Planned price|Competitor price|List price|{GetImported("price")}|Retail price",
        ["unitCost"] = $"{GetImported("cost", "products")}|Cost per unit|Buy price|Buying price",
        ["supplier"] = "Supplier ID|Vendor ID|Vendor|Supplier name|Vendor name|Supplier code|Vendor code|Lieferant"
            + "|Fournisseur|Proveedor|Fornitore|Leverancier|Name of supplier",
        ["name"] = "Supplier name|Vendor name|Promotion name|Event name|Promotion|Promo|Campaign|Event|Title",
        ["id"] = "Promotion ID|Event ID",
        ["leadTimeDays"] = "Lead time|Lead time in days|Lead days|Delivery time|Delivery days|LT|LT days|Lieferzeit"
            + "|Lieferzeit Tage|Délai de livraison|Délai|Plazo de entrega|Levertijd|Lead time weeks|Lead time in weeks",
        ["coverDays"] = "Days of cover|Days of stock|Cover weeks|Weeks of cover",
        ["minimumQuantity"] = "MOQ|Minimum order quantity|Minimum order qty|Min order quantity|Min order qty|Min qty"
            + "|Min quantity|Minimum qty|MOQ units|Mindestmenge|Mindestbestellmenge|Quantité minimum",
        ["packSize"] = "Case pack|Case size|Case qty|Case quantity|Pack|Pack qty|Pack quantity|Units per case"
            + "|Units per pack|Carton qty|Carton size|Order multiple|VPE|Verpackungseinheit|Colisage",
        ["restocked"] = "Restock|Reorder|Replenish",
        ["serviceLevel"] = "Service level %",
        ["discount"] = "Discount %|% off|Reduction|Rabatt|Rabatt %|Remise|Descuento|Sconto|Korting",
        ["firstDay"] = "Start date|Start|Starts|From|From date|Date from|Valid from|Effective date|Effective from"
            + "|Begin|Von|Beginn|Gültig ab|Début|Date|Day|Datum",
        ["lastDay"] = "End date|End|Ends|To|To date|Date to|Until|Bis|Ende|Fin",
        ["day"] = "Date|Observed|Observed at|Datum",
        ["number"] = "PO number|PO no|PO|PO #|PO ID|Purchase order number|Purchase order no|Purchase order|Order number"
            + "|Order no|Order ID|Order|Order ref|Document number|Bestellnummer|Bestellnr|Bestellung|N° de commande",
        ["placedOn"] = "Order date|PO date|Ordered on|Date ordered|Placed|Placed at|Created|Created at|Bestelldatum",
        ["expectedOn"] = "ETA|Expected|Expected at|Expected date|Expected delivery|Expected delivery date|Delivery date"
            + "|Expected arrival|Arrival date|Arrival|Due date|Due|Delivery|Liefertermin|Lieferdatum|Date de livraison",
        ["receivedQuantity"] = "Received|Qty received|Received qty|Quantity received|Delivered|Qty delivered|Geliefert",
        ["outstanding"] = "Qty outstanding|Outstanding qty|Open quantity|Open qty|Remaining|Offen",
        ["unitPrice"] = $"Unit cost|Supplier price|{GetImported("cost", "products")}|Cost per unit|Price|Preis",
        ["state"] = "Line status|Status|Order status|PO status",
        ["supplierSku"] = "Vendor SKU|Supplier article number|Supplier item number|Supplier part number"
            + "|Vendor part number|Article number|Lieferantenartikelnummer",
        ["supplierPrice"] = "Vendor price",
        ["address"] = "Supplier address|Vendor address|Adresse|Anschrift",
        ["minimumOrderValue"] = "MOV|Min order value|Minimum value|Minimum spend|Mindestbestellwert",
        ["orderDays"] = "Order day|Ordering days|Order weekdays",
        ["closedPeriods"] = "Closed period|Closures|Betriebsferien",
        ["kind"] = "Type|Event type",
        ["factor"] = "Multiplier",
        ["reason"] = "Comment|Comments|Note|Notes|Grund",
        ["competitor"] = "Competitor name|Retailer|Seller|Shop|Store|Wettbewerber",
    };

    private readonly (string Column, string Heading)[] _known =
    [
        .. required.Concat(optional).Select(column => (column, ColumnName.Normalise(column))),
        .. from column in required.Concat(optional)
           from heading in _headings.GetValueOrDefault(column)?.Split('|') ?? []
           select (column, ColumnName.Normalise(heading)),
    ];

    /// <summary>Returns the index of each recognised column in a row of headings.</summary>
    public Dictionary<string, int> Match(string[] headings)
    {
        var indexes = ColumnName.GetIndexes(headings, isCommon: true);
        var found = new Dictionary<string, int>();
        foreach (var (column, heading) in _known)
        {
            if (indexes.TryGetValue(heading, out var index) && !found.ContainsValue(index))
            {
                found.TryAdd(column, index);
            }
        }

        return found;
    }

    public bool HasRequired(Dictionary<string, int> found) => required.All(found.ContainsKey);

    /// <exception cref="SetupException">A column is missing, or ignoring one would probably be a mistake.</exception>
    public void Validate(string[] headings)
    {
        var found = Match(headings);
        foreach (var heading in headings.Where((_, index) => !found.ContainsValue(index)))
        {
            var name = ColumnName.Normalise(heading);
            if (found.Values.Any(index => ColumnName.Normalise(headings[index]) == name))
            {
                throw new SetupException($"The column \"{heading}\" is listed twice. Delete or rename one.");
            }

            if (optional.Except(found.Keys).FirstOrDefault(one => IsTypo(name, ColumnName.Normalise(one))) is { } meant)
            {
                throw new SetupException($"The column \"{heading}\" looks like {meant}. Correct or delete it.");
            }
        }

        if (!HasRequired(found))
        {
            throw new SetupException($"The first line must name the columns: {string.Join(", ", required)}"
                + (optional.Length > 0 ? $", and optionally {string.Join(", ", optional)}" : "")
                + $". No heading was found for {string.Join(", ", required.Except(found.Keys))}.");
        }
    }

    private static bool IsTypo(string name, string column) =>
        column.Length >= MinTypoLength && Math.Abs(name.Length - column.Length) <= 1
        && (new Levenshtein().Distance(name, column) == 1 || name.Order().SequenceEqual(column.Order()));

    private static string GetImported(string field, string preset = "orders") =>
        string.Join('|', MappingFile.Presets.Single(mapping => mapping.Name == preset).Fields[field].Names);
}
