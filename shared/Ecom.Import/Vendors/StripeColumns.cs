using System.Text.Json;

namespace Ecom.Import.Vendors;

/// <summary>Computes columns of Stripe's objects, such as the amounts that its API gives in minor units.</summary>
public static class StripeColumns
{
    // This differs from ISO 4217 for ISK, UGX and MGA: https://docs.stripe.com/currencies.
    public static int GetUnit(JsonElement item) => item.Text("currency")?.ToUpperInvariant() switch
    {
        "BIF" or "CLP" or "DJF" or "GNF" or "JPY" or "KMF" or "KRW" or "MGA" or "PYG" or "RWF" or "VND" or "VUV"
            or "XAF" or "XOF" or "XPF" => 1,
        "BHD" or "JOD" or "KWD" or "OMR" or "TND" => 1000,
        _ => 100,
    };

    internal static void Add(JsonElement item, ComputedColumns columns)
    {
        columns.Set("amount", item.Number("amount") / GetUnit(item));
        columns.Set("refunded", item.Number("amount_refunded") / GetUnit(item));

        // A blocked dispute has the status "prevented" too, but the shop keeps its money.
        columns.Set("blocked", item.Text("payment_method_details.card.case_type") == "block" ? "closed" : null);
    }
}
