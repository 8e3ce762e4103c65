using System.Text.Json;
using Ecom.Import.Events;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;
using Ecom.Import.Vendors;

namespace Ecom.Ingestion.Connectors;

/// <summary>One attempt to pay that a shop's order states.</summary>
internal sealed record OrderPayment(string Id, DateTimeOffset At, decimal Amount, bool Succeeded)
{
    public string? Ip { get; init; }

    /// <summary>Whether the order's customer is no proof that the buyer signed in.</summary>
    public bool IsGuest { get; init; }

    public IReadOnlyList<string?> OtherIds { get; init; } = [];

    /// <summary>Further properties of the event.</summary>
    public IReadOnlyList<(string Name, string? Value)> Texts { get; init; } = [];

    /// <summary>Joins the parts of an address. Without the first, which is the street, it identifies nobody.</summary>
    public static string? JoinAddress(JsonElement address, params string[] parts) => address.Text(parts[0]) is null
        ? null
        : string.Join(' ', parts.Select(part => address.Text(part)).OfType<string>());

    public PreparedEvent ToEvent(ShopOrder order, IReadOnlyList<Record> rows, VendorOptions options)
    {
        var json = new EventJson(TimeSpan.Zero) { Backfill = options.IsHistory(At) };
        var actor = order.Actor with { Ip = Ip, Context = IsGuest ? [new("checkout", "guest", "true")] : [] };
        return json.Write("Payment Attempted", $"payment-{Id}", At, actor, WriteProperties);

        void WriteProperties(Utf8JsonWriter to)
        {
            to.WriteString("payment_id", Id);
            to.WriteNumber("amount", Amount);
            to.WriteBoolean("succeeded", Succeeded);
            PaymentJson.WriteOrder(to, order);
            PaymentJson.WriteOtherIds(to, OtherIds);
            foreach (var (name, value) in Texts)
            {
                EventJson.Write(to, name, value);
            }

            EventJson.Write(to, "email", rows.First(Targets.Email));
            EventJson.Write(to, "phone", rows.First("phone"));
            if (order.Coupon is { } coupon)
            {
                to.WritePropertyName("fields");
                JsonSerializer.Serialize(to, new { coupon });
            }
        }
    }
}
