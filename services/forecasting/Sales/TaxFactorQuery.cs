using System.Globalization;
using Ecom.Shops;

namespace Ecom.Forecasting.Sales;

/// <summary>Finds the factor by which a list price exceeds its net price, such as 1.19.</summary>
internal static class TaxFactorQuery
{
    /// <summary>
    /// Returns an SQL expression for the product of a table. Its rate is that of its newest stated line, or else the
    /// shop's default, or else that of its newest estimated line.
    /// </summary>
    public static string SelectTaxFactor(this Shop shop, string table)
    {
        var isIncluded = shop.Description.PricesIncludeTax;
        var usual = shop.Description.TaxRate?.ToString(CultureInfo.InvariantCulture) ?? "null";
        return isIncluded is false ? "1::numeric" : $"""
            (1 + coalesce((
                select case when {(isIncluded is true ? "true" : "tax_included")}
                    then coalesce(case when not tax_stated then {usual}::numeric end, tax_rate) end
                from order_lines taxed where taxed.product_id = {table}.product_id and tax_rate is not null
                order by tax_stated desc, placed_at desc limit 1), {usual}, 0))
            """;
    }
}
