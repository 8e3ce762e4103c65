using System.Collections.Immutable;
using Ecom.Features;
using Npgsql;

namespace Ecom.FeatureStore.Events;

/// <summary>Maps shop events to and from rows of <c>shop_events</c>.</summary>
internal static class EventRow
{
    private static readonly string[] _kinds = Enum.GetNames<ShopEventKind>();

    /// <summary>The single list of stored event columns, used for reading, inserting and copying.</summary>
    public static readonly ImmutableArray<EventColumnWriter> Stored =
    [
        EventColumnWriter.Create("id", e => e.Id),
        EventColumnWriter.Create("line", e => e.Line),
        EventColumnWriter.Create("kind", e => e.Kind, kind => _kinds[(int)kind], Enum.Parse<ShopEventKind>),
        EventColumnWriter.Create("at", e => e.AtMs, ToTime, time => new DateTimeOffset(time).ToUnixTimeMilliseconds()),
        EventColumnWriter.Create("customer", e => e.Customer),
        EventColumnWriter.Create("anonymous", e => e.Anonymous),
        EventColumnWriter.Create("product", e => e.Product),
        EventColumnWriter.Create("name", e => e.Name),
        EventColumnWriter.Create("reference", e => e.Reference),
        EventColumnWriter.Create("order_id", e => e.Order),
        EventColumnWriter.Create("category", e => e.Category),
        EventColumnWriter.Create("session", e => e.Session),
        EventColumnWriter.Create("device", e => e.Device),
        EventColumnWriter.Create("ip", e => e.Ip),
        EventColumnWriter.Create("ip_network", e => e.IpNetwork),
        EventColumnWriter.Create("ip_country", e => e.IpCountry),
        EventColumnWriter.Create("card", e => e.Card),
        EventColumnWriter.Create("card_country", e => e.CardCountry),
        EventColumnWriter.Create("terminal", e => e.Terminal),
        EventColumnWriter.Create("billing_country", e => e.BillingCountry),
        EventColumnWriter.Create("shipping_country", e => e.ShippingCountry),
        EventColumnWriter.Create("billing_address", e => e.BillingAddress),
        EventColumnWriter.Create("shipping_address", e => e.ShippingAddress),
        EventColumnWriter.Create("email", e => e.Email),
        EventColumnWriter.Create("email_domain", e => e.EmailDomain),
        EventColumnWriter.Create("card_bin", e => e.CardBin),
        EventColumnWriter.Create("card_funding", e => e.CardFunding),
        EventColumnWriter.Create("address_check", e => e.AddressCheck),
        EventColumnWriter.Create("code_check", e => e.CodeCheck),
        EventColumnWriter.Create("authentication", e => e.Authentication),
        EventColumnWriter.Create("gift_cards", e => e.GiftCards),
        EventColumnWriter.Create("succeeded", e => e.Succeeded),
        EventColumnWriter.Create("amount", e => e.Amount),
        EventColumnWriter.Create("list_amount", e => e.ListAmount),
        EventColumnWriter.Create("cost", e => e.Cost),
        EventColumnWriter.Create("coupon", e => e.Coupon),
        EventColumnWriter.Create("quantity", e => e.Quantity),
        EventColumnWriter.Create("rating", e => e.Rating),
        EventColumnWriter.Create("backfill", e => e.Backfill),
        EventColumnWriter.Create("takes_back", e => e.TakesBack),
    ];

    /// <summary>The message id followed by the event's columns, in the order in which rows are read.</summary>
    public static readonly string Columns = $"message_id, {string.Join(", ", Stored.Select(column => column.Name))}";

    public static Guid MessageId(NpgsqlDataReader row) => row.GetGuid(0);

    public static ShopEvent Read(NpgsqlDataReader row)
    {
        var shopEvent = new ShopEvent { Kind = default, Id = default, AtMs = default };
        for (var index = 0; index < Stored.Length; index++)
        {
            Stored[index].Read(row, index + 1, shopEvent);
        }

        return shopEvent;
    }

    /// <summary>The column that holds the id of an entity of a kind.</summary>
    public static string GetColumn(EntityKind kind) => kind switch
    {
        EntityKind.Customer => "customer",
        EntityKind.Visitor => "anonymous",
        EntityKind.Product => "product",
        EntityKind.Session => "session",
        EntityKind.Device => "device",
        EntityKind.Ip => "ip",
        EntityKind.IpNetwork => "ip_network",
        EntityKind.Card => "card",
        EntityKind.Category => "category",
        EntityKind.Terminal => "terminal",
        EntityKind.EmailDomain => "email_domain",
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    private static DateTime ToTime(long milliseconds) =>
        DateTimeOffset.FromUnixTimeMilliseconds(milliseconds).UtcDateTime;
}
