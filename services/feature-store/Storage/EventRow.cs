using System.Collections.Immutable;
using Ecom.Features;
using Npgsql;

namespace Ecom.FeatureStore.Storage;

/// <summary>Maps shop events to and from rows of <c>shop_events</c>.</summary>
internal static class EventRow
{
    private static readonly string[] _kinds = Enum.GetNames<ShopEventKind>();

    /// <summary>The single list of stored event columns, used for reading, inserting and copying.</summary>
    public static readonly ImmutableArray<EventColumn> Stored =
    [
        EventColumn.Of("id", e => e.Id),
        EventColumn.Of("line", e => e.Line),
        EventColumn.Of("kind", e => e.Kind, kind => _kinds[(int)kind], Enum.Parse<ShopEventKind>),
        EventColumn.Of("at", e => e.AtMs, ToTime, time => new DateTimeOffset(time).ToUnixTimeMilliseconds()),
        EventColumn.Of("customer", e => e.Customer),
        EventColumn.Of("anonymous", e => e.Anonymous),
        EventColumn.Of("product", e => e.Product),
        EventColumn.Of("name", e => e.Name),
        EventColumn.Of("reference", e => e.Reference),
        EventColumn.Of("order_id", e => e.Order),
        EventColumn.Of("category", e => e.Category),
        EventColumn.Of("session", e => e.Session),
        EventColumn.Of("device", e => e.Device),
        EventColumn.Of("ip", e => e.Ip),
        EventColumn.Of("ip_network", e => e.IpNetwork),
        EventColumn.Of("ip_country", e => e.IpCountry),
        EventColumn.Of("card", e => e.Card),
        EventColumn.Of("card_country", e => e.CardCountry),
        EventColumn.Of("terminal", e => e.Terminal),
        EventColumn.Of("billing_country", e => e.BillingCountry),
        EventColumn.Of("shipping_country", e => e.ShippingCountry),
        EventColumn.Of("billing_address", e => e.BillingAddress),
        EventColumn.Of("shipping_address", e => e.ShippingAddress),
        EventColumn.Of("email", e => e.Email),
        EventColumn.Of("email_domain", e => e.EmailDomain),
        EventColumn.Of("card_bin", e => e.CardBin),
        EventColumn.Of("card_funding", e => e.CardFunding),
        EventColumn.Of("address_check", e => e.AddressCheck),
        EventColumn.Of("code_check", e => e.CodeCheck),
        EventColumn.Of("authentication", e => e.Authentication),
        EventColumn.Of("gift_cards", e => e.GiftCards),
        EventColumn.Of("succeeded", e => e.Succeeded),
        EventColumn.Of("amount", e => e.Amount),
        EventColumn.Of("list_amount", e => e.ListAmount),
        EventColumn.Of("cost", e => e.Cost),
        EventColumn.Of("coupon", e => e.Coupon),
        EventColumn.Of("quantity", e => e.Quantity),
        EventColumn.Of("rating", e => e.Rating),
        EventColumn.Of("backfill", e => e.Backfill),
        EventColumn.Of("takes_back", e => e.TakesBack),
    ];

    /// <summary>The message id followed by the event's columns, in the order in which rows are read.</summary>
    public static readonly string Columns = $"message_id, {string.Join(", ", Stored.Select(column => column.Name))}";

    public static Guid MessageId(NpgsqlDataReader row) => row.GetGuid(0);

    public static ShopEvent Read(NpgsqlDataReader row)
    {
        var shopEvent = new ShopEvent { Kind = default, Id = default, AtMs = default };
        for (var place = 0; place < Stored.Length; place++)
        {
            Stored[place].Read(row, place + 1, shopEvent);
        }

        return shopEvent;
    }

    /// <summary>The column that holds the id of an entity of a kind.</summary>
    public static string ColumnOf(EntityKind kind) => kind switch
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
