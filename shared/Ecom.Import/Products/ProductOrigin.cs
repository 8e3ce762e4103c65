using Ecom.Import.Events;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Products;

/// <summary>The row that lists a product, with the SKU and the name by which order lines refer to it.</summary>
internal sealed record ProductOrigin(Record Row, string Code, string? Name)
{
    /// <summary>Returns the alias by which later imports find a product that shares its SKU.</summary>
    public static string GetAlias(string code, string name) =>
        $"name:{EventJson.ComputeHash($"{code}\n{name}".ToUpperInvariant()):x16}";

    /// <summary>Returns whether a row of the same file lists another product, rather than another location.</summary>
    public bool IsOtherThan(ProductOrigin other) => Row.Table == other.Row.Table
        && (Row.Key != other.Row.Key || GetVariant() != other.GetVariant()
            || (Name ?? other.Name) != (other.Name ?? Name));

    /// <summary>Returns the SKU followed by what tells this product from the others that have it.</summary>
    public string GetOwnId() => ShopLine.ToProductId($"{Code}-{Row[Targets.VariantId] ?? GetVariant() ?? Name}");

    private string? GetVariant() => Row["variant"] ?? (Row["option.size"], Row["option.color"]) switch
    {
        (null, null) => null,
        var (size, colour) => $"{size} {colour}".Trim(),
    };
}
