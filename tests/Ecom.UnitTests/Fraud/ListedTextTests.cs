using Ecom.Api.Fraud;
using Ecom.Fraud.Lists;
using Ecom.Fraud.Screening;
using Ecom.Shops.Privacy;

namespace Ecom.UnitTests.Fraud;

public sealed class ListedTextTests
{
    private static readonly PersonalData _personal = new(new byte[32]);

    [Theory]
    [InlineData("email", "bad@example.com", " Bad@example.com ")]
    [InlineData("email_domain", "example.com", "Example.com\t")]
    [InlineData("card", "fp_a", "fp_a ")]
    [InlineData("card_scheme", "visa", " VISA")]
    [InlineData("email_domain", "example.com", "@example.com")]
    [InlineData("customer", "c-7", "c-7\u00a0")]
    [InlineData("device", "zoé", "zoe\u0301")]
    [InlineData("ip", "203.0.113.5", " 203.0.113.5")]
    [InlineData("ip_network", "203.0.113.0/24", " 203.0.113.9/24 ")]
    [InlineData("ip_network", "203.0.113.0/24", "203.0.113.9/32")]
    [InlineData("ip_network", "2001:db8::/48", "2001:db8::/64")]
    [InlineData("billing_address", "1 High Street", " 1 High Street ")]
    [InlineData("ip_country", "GB", "uk ")]
    [InlineData("currency", "GBP", "gbp")]
    public void A_value_is_stored_in_the_form_that_payments_carry(string entity, string clean, string written)
    {
        var kept = Normalize(entity, clean);

        Assert.NotNull(kept);
        Assert.Equal(kept, Normalize(entity, written));
    }

    [Theory]
    [InlineData("email_domain", "*.example.net")]
    [InlineData("email_domain", "bob@example.net")]
    [InlineData("card", "41111111")]
    [InlineData("card", "411111******")]
    [InlineData("currency", "pounds")]
    [InlineData("ip_country", "Atlantis")]
    [InlineData("ip", "nowhere")]
    [InlineData("ip_network", "198.19.0.0/16")]
    [InlineData("ip_network", "2001:db8::/32")]
    public void A_value_that_no_payment_can_have_is_rejected(string entity, string value) =>
        Assert.Null(Normalize(entity, value));

    [Theory]
    [InlineData("5e90a2a3078abfa7ec02befddac40ad7")]
    [InlineData("4111111111111111-a")]
    [InlineData("4111 1111 1111 1111")]
    public void A_listed_card_is_the_one_that_payments_name_by_number_or_fingerprint(string card)
    {
        var request = new AssessRequest { PaymentId = "p", Amount = 1, Currency = "GBP", CardFingerprint = card };

        var paid = request.ToPayment("GBP", _personal, DateTimeOffset.UnixEpoch);

        Assert.NotNull(paid.CardHash);
        Assert.Equal(paid.CardHash, Normalize("card", card));
    }

    [Theory]
    [InlineData("card_bin", "400000", "40000012")]
    [InlineData("card_bin", "40000012", "40000012")]
    public void A_card_matches_an_entry_of_six_or_eight_digits(string entity, string kept, string carried)
    {
        var index = ListIndex.Create([new ListedValue { List = "l", Value = kept, ExpiresAt = null }]);

        var hits = index.FindHits(new Dictionary<string, string> { [entity] = carried }, DateTimeOffset.UnixEpoch);

        Assert.Equal([new ListHit("l", carried)], hits);
    }

    private static string? Normalize(string entity, string value) =>
        ListedText.Parse(entity, new ListEntryRequest { Value = value }, _personal);

    [Fact]
    public void A_list_has_a_known_action_or_none()
    {
        var list = new ListRequest
        {
            Name = "cards", Entity = "card", Description = "Stolen.", Action = RuleAction.Block,
        };

        Assert.Empty(list.Validate());
        Assert.Equal(["action"], (list with { Action = (RuleAction)(-1) }).Validate().Keys);
    }
}
