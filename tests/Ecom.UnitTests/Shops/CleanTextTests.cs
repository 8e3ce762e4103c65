using Ecom.Shops.Cleaning;
using Ecom.Shops.Tables;

namespace Ecom.UnitTests.Shops;

public sealed class CleanTextTests
{
    [Theory]
    [InlineData("bad@example.com\u200b", "bad@example.com")]
    [InlineData("\ufeffc-7 \u2060", "c-7")]
    [InlineData("c\u00ad-7\u200d", "c-7")]
    [InlineData("\u200b \u200c", null)]
    [InlineData("a\tb", "a b")]
    [InlineData("\ud83d\udc69\u200d\ud83d\udcbb", "\ud83d\udc69\u200d\ud83d\udcbb")]
    public void Two_texts_that_look_the_same_are_the_same(string text, string? clean) =>
        Assert.Equal(clean, CleanText.Clean(text));

    [Theory]
    [InlineData("DEU", "DE")]
    [InlineData("gbr", "GB")]
    [InlineData("Timor-Leste", "TL")]
    [InlineData("TLS", "TL")]
    [InlineData("XXX", null)]
    public void Countries_are_known_by_their_longer_codes_too(string text, string? code) =>
        Assert.Equal(code, Countries.Code(text));
}
