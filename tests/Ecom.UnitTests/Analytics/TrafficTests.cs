using Ecom.Analytics.Visits;
using Ecom.Contracts;

namespace Ecom.UnitTests.Analytics;

/// <summary>Channels, landing pages and search terms.</summary>
public sealed class TrafficTests
{
    [Theory]
    [InlineData(null, "direct")]
    [InlineData("www.google.co.uk", "organic_search")]
    [InlineData("uk.search.yahoo.com", "organic_search")]
    [InlineData("mail.google.com", "email")]
    [InlineData("docs.google.com", "referral")]
    [InlineData("accounts.google.com", "direct")]
    [InlineData("checkout.stripe.com", "direct")]
    [InlineData("pinstripe.example", "referral")]
    [InlineData("l.instagram.com", "organic_social")]
    [InlineData("youtu.be", "organic_video")]
    [InlineData("www.idealo.de", "organic_shopping")]
    public void A_referrer_gives_the_channel(string? host, string channel) =>
        Assert.Equal(new TrafficSource(channel, ""), TrafficSource.From(null, host));

    [Theory]
    [InlineData("Google", "CPC", "brand", "paid_search")]
    [InlineData("google", "cpc", "Shopping UK", "paid_shopping")]
    [InlineData("fb", "paid", null, "paid_social")]
    [InlineData("network", "cpm", null, "display")]
    [InlineData("network", "cpc", null, "paid_other")]
    [InlineData("list", "E-Mail", "shop now", "email")]
    [InlineData("partner", "affiliate", null, "affiliates")]
    [InlineData("flyer", "print", null, "unassigned")]
    [InlineData("(direct)", "(none)", "(direct)", "direct")]
    [InlineData("paypal.com", "referral", "(referral)", "direct")]
    public void A_campaign_overrides_the_referrer(string source, string medium, string? name, string channel)
    {
        var campaign = new MarketingCampaign { Source = source, Medium = medium, Name = name };

        Assert.Equal(channel, TrafficSource.From(campaign, "www.bing.com").Channel);
    }

    [Theory]
    [InlineData("", "/")]
    [InlineData("https://shop.example/mugs/?key=1", "/mugs")]
    [InlineData("/mugs;jsessionid=17", "/mugs")]
    [InlineData("/k%C3%BCche%00", "/küche")]
    [InlineData("/products/Stoneware-Mug-350ml-5012345678900", "/products/Stoneware-Mug-350ml-5012345678900")]
    [InlineData("/de/checkout/order-received/1017", "/de/checkout")]
    [InlineData("/list/ann%40example.org/edit", "/list/*/edit")]
    [InlineData("/s/0b9e6c1e-7c53-4f0e-9d55-0d6f2a1c8b77", "/s/*")]
    [InlineData("/s/9f86d081884c7d659a2feaa0", "/s/*")]
    [InlineData("/s/qZ3xKp-Lw9aB_tYv2mNc", "/s/*")]
    public void A_landing_page_has_no_query_or_token(string path, string expected) =>
        Assert.Equal(expected, VisitText.CleanPath(path));

    [Theory]
    [InlineData("  GRÜNE \t Tasse ", "grüne tasse")]
    [InlineData("order Ann@Example.org", "order [email]")]
    [InlineData("card 4242 4242 4242 4242", "card [number]")]
    [InlineData("+44 20 7946 0000", "[number]")]
    [InlineData("call 07700 900123", "call [number]")]
    [InlineData("07700900123", "[number]")]
    [InlineData("(202) 555-0100", "[number]")]
    [InlineData("978-0-306-40615-7", "978-0-306-40615-7")]
    [InlineData("ph 017612345678", "ph [number]")]
    [InlineData("İZMİR", "izmir")]
    [InlineData("712345678904", "712345678904")]
    [InlineData("5012345678900", "5012345678900")]
    public void A_search_term_is_normalised_and_masked(string query, string expected) =>
        Assert.Equal(expected, VisitText.CleanTerm(query));

    [Fact]
    public void Long_text_is_cut()
    {
        var text = new string('x', 500);

        Assert.Equal(100, VisitText.CleanTerm(text).Length);
        Assert.Equal(100, VisitText.CleanCampaign(text).Length);
        Assert.Equal(200, VisitText.CleanPath(text).Length);
    }
}
