using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;

namespace Ecom.UnitTests.Ingestion;

/// <summary>Tests equivalent notations that senders in different programming languages use.</summary>
public sealed class OrdinarySenderTests
{
    [Theory]
    [InlineData("17850", "17850")]
    [InlineData("17850.0", "17850")]
    [InlineData("1.785e4", "17850")]
    [InlineData("\"17850.0\"", "17850.0")]
    [InlineData("4.5", "4.5")]
    [InlineData("12345678901234567890123456789012", "12345678901234567890123456789012")]
    public void An_integer_id_is_the_same_in_any_notation(string number, string id) => Assert.Equal(
        id,
        Read.Message<Interaction>(Read.Json(
            $$"""{"event":"Product Viewed","userId":"u","properties":{"product_id":{{number}}} }""")).ProductId);

    [Theory]
    [InlineData("1772452740")]
    [InlineData("1772452740.0")]
    [InlineData("1772452740000")]
    [InlineData("1772452740000000")]
    [InlineData("\"1772452740\"")]
    [InlineData("\"1772452740000\"")]
    [InlineData("\"2026-03-02T11:59:00Z\"")]
    public void A_Unix_timestamp_is_accepted_as_a_time(string time)
    {
        var read = Read.Json($$"""{"event":"Cart Viewed","userId":"u","timestamp":{{time}}}""");

        Assert.Equal(Read.Now.AddMinutes(-1), Read.Message<Interaction>(read).OccurredAt);
    }

    [Theory]
    [InlineData("20260302115900")]
    [InlineData("17724527")]
    [InlineData("-1")]
    public void Other_numbers_are_not_times(string time) => Read.Rejected(
        Read.Json($$"""{"event":"Cart Viewed","userId":"u","timestamp":{{time}}}"""),
        "timestamp_invalid", "$.timestamp");

    [Theory]
    [InlineData("true", true)]
    [InlineData("\"true\"", true)]
    [InlineData("\"False\"", false)]
    [InlineData("1", true)]
    [InlineData("0", false)]
    public void Booleans_may_be_text_or_numbers(string succeeded, bool expected) => Assert.Equal(
        expected,
        Read.Message<PaymentAttempted>(Read.Json(
            $$"""
            {"event":"Payment Attempted","userId":"u","properties":{"payment_id":"p","amount":5,
             "succeeded":{{succeeded}}} }
            """)).Succeeded);

    [Fact]
    public void A_refund_counts_without_its_sign()
    {
        var refund = Read.Message<OrderRefunded>(Read.Track("Order Refunded", new
        {
            order_id = "o", currency = "GBP", total = "-14.50",
            products = new[] { new { product_id = "a", price = -7.25, quantity = -2 } },
        }));

        Assert.Equal((1450, 2, 725), (
            refund.Total.Amount, refund.Lines.Single().Quantity, refund.Lines.Single().UnitPrice.Amount));
        Read.Rejected(
            Read.Track("Order Completed", new
            {
                order_id = "o", total = -5, products = new[] { new { sku = "a", price = 5 } },
            }),
            "amount_not_positive", "$.properties.total");
    }

    [Theory]
    [InlineData("guest")]
    [InlineData("Anonymous")]
    [InlineData("not_logged_in")]
    [InlineData("unknown-user")]
    public void A_generic_guest_id_identifies_no_customer(string word)
    {
        Read.Rejected(Read.Json($$"""{"event":"Cart Viewed","userId":"{{word}}"}"""), "placeholder_id", "$.userId");
        Assert.Null(Read.Json($$"""{"event":"Cart Viewed","userId":"u","anonymousId":"{{word}}"}""").Link);
    }

    [Fact]
    public void User_0_of_a_browser_is_a_guest_and_alone_a_customer()
    {
        var browser = Read.Json("""{"event":"Cart Viewed","userId":0,"anonymousId":"a"}""");
        var alone = Read.Json("""{"event":"Cart Viewed","userId":0}""");

        Assert.Equal((null, "a"), (Read.Message<Interaction>(browser).CustomerId, browser.AnonymousId));
        Assert.Equal("$.userId", Assert.Single(browser.Ignored).Path);
        Assert.Null(browser.Link);
        Assert.Equal("0", Read.Message<Interaction>(alone).CustomerId);
    }

    [Fact]
    public void A_masked_card_number_without_its_first_digits_identifies_no_card()
    {
        string[] masked = ["**** **** **** 1111", "4111XXXXXXXX1111", "\u2022\u2022\u2022\u2022 1111", "xxxx-1111"];
        foreach (var text in masked)
        {
            var read = Read.Track("Payment Attempted", new { payment_id = "p", amount = 5, card_fingerprint = text });

            Assert.Null(Read.Message<PaymentAttempted>(read).CardHash);
            Assert.Equal("card_number_invalid", Assert.Single(read.Ignored).Reason);
        }

        Assert.All(["fp_1111", "xxxx", "5e90a2a3078abfa7", "card 1"], text => Assert.NotNull(Read.Personal.Card(text)));
    }

    [Theory]
    [InlineData("Ann Lee <Ann@example.com>", "ann@example.com")]
    [InlineData("<ann@example.com>", "ann@example.com")]
    public void An_address_may_come_with_a_name(string text, string address) =>
        Assert.Equal(Read.Personal.Email(address), Read.Personal.Email(text));

    [Fact]
    public void Two_words_are_not_an_email_address() => Assert.Null(Read.Personal.Email("ann lee@example.com"));

    [Theory]
    [InlineData("203.0.113.7:4711")]
    [InlineData("203.0.113.7, 10.0.0.1")]
    [InlineData("::ffff:203.0.113.7")]
    public void The_visitor_address_is_read_from_a_proxy_value(string text) =>
        Assert.Equal(Read.Personal.Ip("203.0.113.7"), Read.Personal.Ip(text));

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("::1")]
    [InlineData("0.0.0.0")]
    [InlineData("4711")]
    [InlineData("10.1")]
    public void A_loopback_address_is_ignored(string text) => Assert.Null(Read.Personal.Ip(text));
}
