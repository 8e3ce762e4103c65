using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Payments;
using Ecom.Ingestion.Envelopes;

namespace Ecom.UnitTests.Ingestion;

/// <summary>
/// An unreadable descriptive field is ignored and reported, and does not cause the event to be rejected.
/// </summary>
public sealed class IgnoredFieldTests
{
    [Fact]
    public void A_placeholder_is_not_a_card_or_an_address()
    {
        var read = Read.Track("Payment Attempted", new
        {
            payment_id = "p", amount = 5, currency = "GBP", card_fingerprint = "undefined",
            shipping_address = "[object Object]", billing_address = "1 Null Street",
        });

        var payment = Read.Message<PaymentAttempted>(read);
        Assert.Null(payment.CardHash);
        Assert.Null(payment.ShippingAddressHash);
        Assert.NotNull(payment.BillingAddressHash);
        Assert.Equal(
            ["$.properties.card_fingerprint placeholder_id", "$.properties.shipping_address placeholder_id"],
            Ignored(read));
    }

    [Fact]
    public void A_payment_keeps_the_valid_ones_of_the_shops_own_fields()
    {
        var fields = new { Coupon = "X", seats = 2.0, renewal = true, basket = new { size = 1 } };

        var read = Read.Track("Payment Attempted", new { payment_id = "p", amount = 5, fields });

        Assert.Equal(
            "[coupon, X][seats, 2][renewal, true]", string.Concat(Read.Message<PaymentAttempted>(read).Fields!));
        Assert.Equal(["$.properties.fields.basket property_not_kept"], Ignored(read));
    }

    [Theory]
    [InlineData("192.168.1.7", false)]
    [InlineData("::ffff:172.18.0.1", false)]
    [InlineData("fd00::1", false)]
    [InlineData("203.0.113.7, 10.0.0.1", true)]
    public void A_payment_keeps_only_a_public_address(string ip, bool isKept)
    {
        var read = Read.Track("Payment Attempted", new { payment_id = "p", amount = 5, currency = "GBP" }, new { ip });

        Assert.Equal(isKept, Read.Message<PaymentAttempted>(read).Source.IpHash is not null);
    }

    [Fact]
    public void A_view_is_accepted_without_its_unreadable_fields()
    {
        var read = Read.Track(
            "Product Viewed",
            new { product_id = "p", category = new[] { "a" }, price = 10, currency = "USD", position = -1 },
            new
            {
                ip = "10.0.0.999", country = "Atlantis", sessionId = new string('s', 101), userAgent = 7.5,
                device = new { id = new { } },
            });

        var view = Read.Message<Interaction>(read);
        Assert.Equal("p", view.ProductId);
        Assert.Equal((null, null, null), (view.Category, view.Price, view.Position));
        Assert.Equal((null, null, null), (view.Source.SessionId, view.Source.DeviceId, view.Source.IpHash));
        Assert.Equal(
            [
                "$.context.country country_unknown", "$.context.device.id not_text", "$.context.ip ip_invalid",
                "$.context.sessionId id_too_long", "$.properties.category not_text", "$.properties.currency no_rate",
                "$.properties.position out_of_range",
            ],
            Ignored(read));
    }

    [Fact]
    public void A_payment_is_accepted_without_its_unreadable_fields()
    {
        var read = Read.Track("Payment Attempted", new
        {
            payment_id = "p", amount = 5, email = "nobody", card_number = "**** 1111", card_country = "XX",
            billing_address = new { city = "Bath" }, shipping_country = "FR",
        });

        Assert.Equal("FR", Read.Message<PaymentAttempted>(read).ShippingCountry);
        Assert.Equal(
            [
                "$.properties.billing_address not_text", "$.properties.card_country country_unknown",
                "$.properties.card_number card_number_invalid", "$.properties.email email_invalid",
            ],
            Ignored(read));
    }

    [Fact]
    public void A_customer_is_accepted_without_the_unreadable_fields()
    {
        var read = Read.Event(new { type = "identify", userId = "u", traits = new { createdAt = 5, country = "FR" } });

        Assert.Equal("FR", Read.Message<CustomerIdentified>(read).Country);
        Assert.Equal(["$.traits.createdAt timestamp_invalid"], Ignored(read));
    }

    [Fact]
    public void An_unreadable_essential_field_still_rejects_the_event()
    {
        Read.Rejected(
            Read.Track("Payment Attempted", new { payment_id = "p", amount = 5, currency = "USD" }),
            "no_rate",
            "$.properties.currency");
        Read.Rejected(
            Read.Track("Product Added", new { product_id = "p", quantity = -1 }),
            "quantity_not_positive",
            "$.properties.quantity");
    }

    [Fact]
    public void A_fully_readable_event_reports_nothing() =>
        Assert.Empty(
            Read.Track("Product Viewed", new { product_id = "p", price = 0, brand = 1, colour = "red" }).Ignored);

    private static IEnumerable<string> Ignored(ReadEvent read) =>
        read.Ignored.Select(value => $"{value.Path} {value.Reason}").Order(StringComparer.Ordinal);
}
