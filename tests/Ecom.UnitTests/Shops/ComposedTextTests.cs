using Ecom.Shops.Cleaning;

namespace Ecom.UnitTests.Shops;

public sealed class ComposedTextTests
{
    [Theory]
    [InlineData("e\u0301", "\u00e9")]
    [InlineData("\u1100\u1161\u11a8\U0001F600", "\uac01\U0001F600")]
    public void Text_takes_normal_form_C(string text, string expected) =>
        Assert.Equal(expected, ComposedText.Compose(text));

    [Fact]
    public void What_is_no_character_is_replaced() =>
        Assert.Equal("\ufffd \ufffd \u00e9", ComposedText.Compose("\ud800 \ufffe e\u0301"));
}
