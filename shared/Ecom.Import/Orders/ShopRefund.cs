using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Import.Events;
using Ecom.Import.Mappings;

namespace Ecom.Import.Orders;

/// <summary>One refund of an order, from a source that lists them separately.</summary>
/// <param name="Id">Its id in the shop.</param>
/// <param name="Time">Its time; null if it is unknown.</param>
/// <param name="Amount">The amount, in the currency of the order.</param>
public sealed record ShopRefund(string? Id, DateTimeOffset? Time, decimal Amount)
{
    private static readonly JsonSerializerOptions _json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>The returned goods.</summary>
    public IReadOnlyList<RefundedLine> Lines { get; init; } = [];

    /// <summary>The refunded shipping. It includes tax if the order's prices do.</summary>
    public decimal? Shipping { get; init; }

    public decimal? ShippingTax { get; init; }

    /// <summary>All refunded tax; null if it follows from the parts.</summary>
    public decimal? Tax { get; init; }

    /// <summary>The part of the amount that was paid back as money; null if all of it was.</summary>
    public decimal? PaidBack { get; init; }

    /// <summary>Whether it does not count, although an earlier report may have said so.</summary>
    public bool IsFailed { get; init; }

    /// <summary>When it was in this state; null if it cannot change.</summary>
    public DateTimeOffset? UpdatedAt { get; init; }

    /// <summary>Returns the value of the field <see cref="Targets.Refunds"/>; null if there are none.</summary>
    public static string? ToJson(IEnumerable<ShopRefund> refunds) =>
        refunds.Where(refund => refund.Amount > 0 || refund.Lines.Count > 0).ToArray() is { Length: > 0 } all
            ? JsonSerializer.Serialize(all, _json) : null;

    /// <summary>Reads the refunds that the rows of an order list.</summary>
    public static ShopRefund[] Read(IReadOnlyList<Record> rows, RowErrors errors) =>
    [
        .. rows.List<ShopRefund>(Targets.Refunds, _json, "an id and an amount", errors)
            .Select((refund, index) => refund with { Id = refund.Id ?? $"{rows[0].Key}-{index + 1}" }),
    ];

    /// <summary>Gives the goods the product ids of their variants.</summary>
    public ShopRefund WithProducts(IReadOnlyDictionary<string, string> idsByVariant) => this with
    {
        Lines =
        [
            .. Lines.OfType<RefundedLine>().Select(
                line => line with { Product = idsByVariant.GetValueOrDefault(line.VariantId ?? "", line.Product) }),
        ],
    };

    /// <summary>Creates the event of the refund.</summary>
    public PreparedEvent ToEvent(
        EventJson json, string source, string orderId, string? currency, Actor actor, DateTimeOffset defaultTime)
    {
        var (id, at) = ($"{source}-refund-{orderId}-{Id}", Time ?? defaultTime);
        return UpdatedAt is null
            ? json.Write("Order Refunded", id, at, actor, Write)
            : json.WriteVersion("Order Refunded", id, at, actor, Write);

        void Write(Utf8JsonWriter to)
        {
            to.WriteString("refund_id", $"{source}-{Id}");
            to.WriteString("order_id", orderId);
            to.WriteString("reported_by", source);
            EventJson.Write(to, "currency", currency);
            to.WriteNumber("total", Amount);
            EventJson.Write(to, "tax", Tax);
            EventJson.Write(to, "shipping", Shipping);
            EventJson.Write(to, "shipping_tax", ShippingTax);
            EventJson.Write(to, "paid_back", PaidBack);
            EventJson.Write(to, "status", IsFailed ? "failed" : null);
            if (Lines.Count > 0)
            {
                to.WritePropertyName("products");
                JsonSerializer.Serialize(to, Lines.OfType<RefundedLine>().Select(line => line.ToJson()), _json);
            }

            if (UpdatedAt is { } updated)
            {
                to.WriteString("updated_at", updated);
            }
        }
    }
}

/// <summary>A returned product, with the price of one unit.</summary>
public sealed record RefundedLine(string Product, decimal Quantity, decimal Price)
{
    /// <summary>The tax on all units; null if it is unknown.</summary>
    public decimal? Tax { get; init; }

    /// <summary>The kind of a line that is not goods, such as a tip.</summary>
    public string? Kind { get; init; }

    public string? VariantId { get; init; }

    public bool? Restocked { get; init; }

    internal object ToJson() => new
    {
        product_id = Product,
        price = decimal.Round(Price, 4),
        quantity = Quantity,
        line_total = Tax is null || Price % 0.01m == 0 ? (decimal?)null : decimal.Round(Price * Quantity, 4),
        line_tax = Tax,
        kind = Kind,
        restocked = Restocked,
    };
}
