using Ecom.Fraud.Screening;
using Ecom.Shops.Privacy;

namespace Ecom.UnitTests.Fraud;

public sealed class AssessRequestTests
{
    private static readonly DateTimeOffset _now = new(2026, 12, 18, 12, 0, 0, TimeSpan.Zero);
    private static readonly PersonalData _personal = new(new byte[32]);

    private static readonly AssessRequest _clean = new()
    {
        PaymentId = "p-1",
        OrderId = "o-1",
        CustomerId = "zoé",
        AnonymousId = "a-1",
        Amount = 4_500,
        Currency = "GBP",
        CardFingerprint = "fp_a",
        CardScheme = "visa",
        CardCountry = "GB",
        Ip = "203.0.113.7",
        IpCountry = "GB",
        DeviceId = "d-1",
        SessionId = "s-1",
        Email = "bad@example.com",
        BillingCountry = "FR",
        ShippingCountry = "GB",
        BillingAddress = "1 High Street",
        ShippingAddress = "2 High Street",
        TerminalId = "t-1",
    };

    public static TheoryData<string> Texts() =>
        [.. typeof(AssessRequest).GetProperties()
            .Where(property => property.PropertyType == typeof(string) && property.GetValue(_clean) is not null)
            .Select(property => property.Name)];

    [Theory]
    [MemberData(nameof(Texts))]
    public void Surrounding_whitespace_is_ignored(string name)
    {
        var property = typeof(AssessRequest).GetProperty(name)!;
        var request = _clean with { };

        property.SetValue(request, $" {property.GetValue(_clean)}\t");

        Assert.Empty(request.Validate(_personal, _now));
        Assert.Equal(Normalize(_clean), Normalize(request));
    }

    [Fact]
    public void Unicode_composition_and_the_case_of_names_and_codes_are_normalized()
    {
        var request = _clean with
        {
            CustomerId = "zoe\u0301",
            CardScheme = "VISA",
            Currency = "gbp",
            Email = "Bad@Example.com",
            CardCountry = "gb",
            IpCountry = "UK",
        };

        Assert.Equal(Normalize(_clean), Normalize(request));
    }

    [Theory]
    [InlineData("ZZ")]
    [InlineData("XX")]
    [InlineData("Atlantis")]
    public void A_country_that_does_not_exist_is_invalid(string country)
    {
        var request = _clean with
        {
            CardCountry = country, IpCountry = country, BillingCountry = country, ShippingCountry = country,
        };

        Assert.Equal(
            ["billingCountry", "cardCountry", "ipCountry", "shippingCountry"],
            request.Validate(_personal, _now).Keys.Order());
    }

    [Fact]
    public void A_checkout_can_send_the_email_domain_without_the_address()
    {
        var request = _clean with { Email = null, EmailDomain = "Example.COM" };

        Assert.Empty(request.Validate(_personal, _now));
        Assert.Equal("example.com", request.ToPayment("GBP", _personal, _now).EmailDomain);
    }

    [Fact]
    public void A_blank_id_counts_as_missing()
    {
        var request = _clean with { PaymentId = " ", CustomerId = "" };

        Assert.Equal(["paymentId"], request.Validate(_personal, _now).Keys);
        Assert.Null(request.CustomerId);
    }

    private static object Normalize(AssessRequest request) => request.ToPayment("GBP", _personal, _now);
}
