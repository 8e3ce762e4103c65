using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Import.Mappings;

namespace Ecom.Import.Orders;

/// <summary>One dated change of an order's value, as its shop records it. Returns are negative.</summary>
/// <param name="At">When it happened.</param>
/// <param name="Action">One of sale, edit, return and cancellation.</param>
/// <param name="Kind">One of product, gift_card, shipping, tip, fee and adjustment.</param>
/// <param name="Net">The amount after discounts and without tax.</param>
public sealed record ShopEntry(DateTimeOffset? At, string Action, string Kind, decimal Net)
{
    private static readonly JsonSerializerOptions _json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        RespectNullableAnnotations = true,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>The product; null for a charge, and for money that belongs to no product.</summary>
    public string? ProductId { get; init; }

    public string? VariantId { get; init; }

    public decimal? Quantity { get; init; }

    public decimal? Tax { get; init; }

    public decimal? Discount { get; init; }

    public bool? Restocked { get; init; }

    /// <summary>Returns the value of the field <see cref="Targets.Entries"/>; null if there are none.</summary>
    public static string? ToJson(IReadOnlyList<ShopEntry> entries) =>
        entries.Count > 0 ? JsonSerializer.Serialize(entries, _json) : null;

    /// <summary>Reads the entries that the rows of an order list, with the product ids of their variants.</summary>
    public static ShopEntry[] Read(
        IReadOnlyList<Record> rows, IReadOnlyDictionary<string, string> idsByVariant, RowErrors errors) =>
    [
        .. from entry in rows.List<ShopEntry>(Targets.Entries, _json, "an action, a kind and a net amount", errors)
           let product = idsByVariant.GetValueOrDefault(entry.VariantId ?? "") ?? entry.ProductId
           select entry with { ProductId = product, VariantId = null },
    ];

    /// <summary>Writes entries into the open properties of an order.</summary>
    public static void Write(Utf8JsonWriter to, IEnumerable<ShopEntry> entries, TimeSpan shift)
    {
        // An event's size is limited, and all entries of the sale have the same time.
        var dated = entries.Select(
            (entry, index) => entry with { At = entry.Action == "sale" && index > 0 ? null : entry.At + shift });
        to.WritePropertyName("entries");
        JsonSerializer.Serialize(to, dated, _json);
    }
}
