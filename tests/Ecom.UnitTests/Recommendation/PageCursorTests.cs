using System.Collections.Frozen;
using System.Text;
using Ecom.Api.Recommendation;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Serving;
using Ecom.Recommendation.Settings;

namespace Ecom.UnitTests.Recommendation;

public sealed class PageCursorTests
{
    private static readonly Product[] _products =
        [.. Enumerable.Range(0, 600).Select(number => new Product($"product {number}", number))];

    [Fact]
    public void A_cursor_contains_exactly_the_products_of_all_earlier_pages()
    {
        var cursor = After(After(null, _products[..10]), _products[10..20]);

        Assert.All(_products[..20], product => Assert.True(cursor!.Has(product)));
        Assert.All(_products[20..], product => Assert.False(cursor!.Has(product)));
    }

    [Fact]
    public void Pages_end_after_500_products_or_with_an_empty_page()
    {
        var cursor = After(null, _products[..490]);

        Assert.NotNull(After(cursor, _products[490..500]));
        Assert.Null(After(cursor, _products[490..501]));
        Assert.Null(After(cursor, []));
    }

    [Theory]
    [InlineData("*")]
    [InlineData("abc")]
    [InlineData("AAAAAAA")]
    [InlineData("AAAA AAA")]
    public void A_cursor_that_no_response_issued_is_rejected_with_a_reason(string cursor)
    {
        var placement = new PlacementSettings { Sources = ["popular"] }.ToPlacement("home", 1);
        var settings = SettingsSnapshot.Empty with
        {
            Placements = new Dictionary<string, Placement> { ["home"] = placement }.ToFrozenDictionary(),
        };

        var request = new RecommendationQuery { Cursor = cursor }.Validate(settings, 50, out var errors);

        Assert.Null(request);
        Assert.Equal(["Must be a value of next."], errors!["cursor"]);
    }

    [Fact]
    public void An_overlong_cursor_is_rejected()
    {
        Assert.NotNull(PageCursor.Parse(System.Buffers.Text.Base64Url.EncodeToString(new byte[2_000])));
        Assert.Null(PageCursor.Parse(System.Buffers.Text.Base64Url.EncodeToString(new byte[2_004])));
    }

    private static PageCursor? After(PageCursor? before, Product[] page)
    {
        var text = new byte[PageCursor.GetLength(before, page.Length)];
        var length = PageCursor.Write(before, page, text);
        return length == 0 ? null : PageCursor.Parse(Encoding.UTF8.GetString(text, 0, length));
    }
}
