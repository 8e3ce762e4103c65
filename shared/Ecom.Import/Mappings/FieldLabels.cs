namespace Ecom.Import.Mappings;

/// <summary>The display names of fields, and the main fields of each kind of table.</summary>
public static class FieldLabels
{
    private static readonly Dictionary<string, string> _labels = new(StringComparer.Ordinal)
    {
        [Targets.Order] = "Order number", [Targets.Time] = "Date", [Targets.Customer] = "Customer id",
        [Targets.CustomerKey] = "Key of the customers file", [Targets.Email] = "E-mail address",
        [Targets.Visitor] = "Visitor id", [Targets.Product] = "Product id", [Targets.Price] = "Unit price",
        [Targets.LinePrice] = "Line total", [Targets.Discount] = "Order discount", [Targets.Type] = "Row type",
        [Targets.DiscountPercent] = "Discount in percent", [Targets.Group] = "Parent product",
        [Targets.Payment] = "Payment id", [Targets.Returned] = "Returned quantity", ["total"] = "Order total",
        ["refunded"] = "Refunded amount", ["cost"] = "Unit cost", ["buyerName"] = "Last or full name",
        ["registered"] = "Registration date", ["marketing"] = "Marketing consent", ["session"] = "Session id",
        ["active"] = "For sale", ["query"] = "Search term", ["ip"] = "IP address", ["url"] = "URL",
    };

    /// <summary>Returns the display name of a field, such as "Line total" for "linePrice".</summary>
    public static string Get(string target) => _labels.GetValueOrDefault(target)
        ?? char.ToUpperInvariant(target[0]) + string.Concat(target.Skip(1).Select(letter =>
            letter == '.' ? ": " : char.IsUpper(letter) ? $" {char.ToLowerInvariant(letter)}" : $"{letter}"));

    /// <summary>Returns the display name for use within a sentence.</summary>
    public static string GetNoun(string target) => Get(target).ToLowerInvariant();

    /// <summary>Returns whether any table of a kind reads a field.</summary>
    public static bool Applies(string target, RecordKind kind) =>
        target.Contains('.') || GetFields(kind).Contains(target)
        || OptionalFields.All.Contains(target) || target == Targets.CustomerKey
        || MappingFile.Presets.Any(preset => preset.Holds == kind && preset.Fields.ContainsKey(target));

    /// <summary>Returns the main fields of a kind of table, the most important first.</summary>
    public static IReadOnlyList<string> GetFields(RecordKind kind) => (kind switch
    {
        RecordKind.Orders => "order time customer email product name quantity price linePrice total status type "
            + "discount lineDiscount lineDiscountPercent refunded returned cancelled shipping phone currency country "
            + "category brand buyerName",
        RecordKind.Products => "product name price cost stock location category brand group active currency",
        RecordKind.Customers => "customer email phone country region city gender birthday registered marketing "
            + "firstName buyerName street postcode",
        RecordKind.Payments => "payment time amount currency order customer email",
        RecordKind.Other => "",
        _ => "event time customer visitor session product order quantity price currency category brand rating query",
    }).Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
