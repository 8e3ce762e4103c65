using Ecom.Api.Profiling;
using Ecom.Profiling.Audiences;
using Ecom.Profiling.Audiences.References;

namespace Ecom.UnitTests.Profiling;

/// <summary>An incorrect event function is rejected with an explanation.</summary>
public sealed class EventFunctionTests
{
    [Theory]
    [InlineData("count_events() > 0", "takes the name of an event")]
    [InlineData("count_events('A', 30) > 0", "takes the name of an event")]
    [InlineData("count_events('A', '3d', 'category', 'Mugs') > 0", "one filter")]
    [InlineData("count_events('A', '0m') > 0", "1:19: \"0m\" is not a window")]
    [InlineData("count_events('A', '3651d') > 0", "3650d")]
    [InlineData("count_events('A', '2026-03-02..2026-03-01') > 0", "earlier end first")]
    [InlineData("count_events('A', plan == 'gold') > 0", "no field 'plan'")]
    [InlineData("count_events('Product Viewed', coupon == 'x') > 0", "no field 'coupon' for Product Viewed")]
    [InlineData("count_events('A', product == 17) > 0", "with a text")]
    [InlineData("count_events('A', product in ('a', 1)) > 0", "one type")]
    [InlineData("count_events('A', product in list('a')) > 0", "cannot use")]
    [InlineData("count_events('A', product == '\\u0000') > 0", "U+0000")]
    [InlineData("city != '\\u0000'", "U+0000")]
    [InlineData("city in ('Brest', '\\u0000')", "U+0000")]
    [InlineData("count_events('A', followed_by('B', followed_by('C'))) > 0", "not one inside another")]
    [InlineData("count_cart(followed_by('B')) > 0", "cannot use")]
    [InlineData("followed_by('B')", "belongs in the filter")]
    [InlineData("minutes_since('A') / 60 > 1", "plain number")]
    [InlineData("minutes_since_cart == 60", "plain number")]
    [InlineData("count_event('A', '3d') > 0", "count_events")]
    [InlineData("cart_items < 0", "never hold")]
    public void Mistakes_are_explained(string condition, string expected) =>
        Assert.Contains(expected, Validate(condition), StringComparison.Ordinal);

    [Fact]
    public void A_condition_has_at_most_eight_event_functions()
    {
        string[] parts = [.. Enumerable.Range(1, 9).Select(days => $"count_events('A', '{days}d') > 0")];
        Assert.Empty(Validate(string.Join(" or ", parts[1..])));
        Assert.Contains("the limit is 8", Validate(string.Join(" or ", parts)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_call_may_grow_beyond_the_length_limit_when_it_is_formatted() => Assert.Empty(Validate(
        $"count_events('A',product in({string.Join(',', Enumerable.Repeat("'1234567'", 390))}))>0"));

    private static string Validate(string condition)
    {
        var request = new AudienceRequest { Purpose = "marketing", Condition = condition.Replace('\'', '"') };
        var problems = request.Validate([], new AudienceGraph([]), "GBP", needsName: false, out _);
        return string.Join(' ', problems.Values.SelectMany(errors => errors));
    }
}
