using Ecom.Algorithms.Repurchase;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.UnitTests.Recommendation;

public sealed class VisitorTests
{
    [Fact]
    public void A_customer_comes_before_the_browser_and_the_two_never_share_a_name()
    {
        Assert.Equal("c:ann", Visitor.From("ann", "browser"));
        Assert.Equal("a:ann", Visitor.From(null, "ann"));
        Assert.Null(Visitor.From(null, null));
        Assert.True(Visitor.IsCustomer(Visitor.Customer("a:ann")));
        Assert.False(Visitor.IsCustomer(Visitor.Anonymous("c:ann")));
    }

    [Fact]
    public void A_state_holds_the_bought_hidden_and_cart_products()
    {
        Product[] products = [.. Enumerable.Range(0, 6).Select(number => new Product($"p {number}", number))];
        var state = new VisitorState(VisitorState.Encode(9, ["p 0", "p 1"], ["p 2"], ["p 3", "p 0"]));

        Assert.True(state.IsKnown);
        Assert.Equal(9, state.Sequence);
        for (var number = 0; number < products.Length; number++)
        {
            Assert.Equal(number is 0 or 1, state.HasBought(products[number]));
            Assert.Equal(number is 2, state.HasHidden(products[number]));
            Assert.Equal(number is 3 or 0, state.HasInCart(products[number]));
        }
    }

    [Fact]
    public void A_state_holds_the_interest_in_each_product_unless_it_was_stored_without()
    {
        var interests = Enumerable.Range(0, 300).Select(number => (Interest)(number % (int)Interest.Bought)).ToArray();
        var interacted = interests.Index().Select(one => ($"p {one.Index}", one.Item));
        var value = VisitorState.Encode(9, ["bought"], ["hidden"], ["p 1"], 7, interacted);

        var state = new VisitorState(value);
        Assert.Equal(interests, interests.Index().Select(one => GetInterest(value, $"p {one.Index}")!.Value));
        Assert.Equal(Interest.Bought, state.GetInterest(new Product("bought", 0)));
        Assert.Null(state.GetInterest(new Product("p 300", 0)));
        Assert.Equal(7, state.Segment);
        Assert.Null(GetInterest(VisitorState.Encode(9, ["bought"], ["hidden"], ["p 1"], 7), "p 1"));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 1)]
    [InlineData(255, 255)]
    [InlineData(256, 0)]
    [InlineData(513, 0)]
    public void A_state_holds_the_segment_unless_it_does_not_fit_in_a_byte(int given, int kept)
    {
        var state = new VisitorState(VisitorState.Encode(long.MaxValue, ["p"], ["q"], ["r"], given));

        Assert.Equal(kept, state.Segment);
        Assert.Equal(long.MaxValue, state.Sequence);
        Assert.True(state.HasInCart(new Product("r", 0)));
        Assert.Equal(0, new VisitorState(VisitorState.Encode(1, [], [], [])).Segment);
    }

    [Fact]
    public void A_missing_foreign_or_truncated_state_is_unknown()
    {
        var value = VisitorState.Encode(9, ["p"], ["q"], []);

        for (var length = 0; length < value.Length; length++)
        {
            Assert.False(new VisitorState(value.AsSpan(0, length)).IsKnown);
        }

        value[0]++;
        Assert.False(new VisitorState(value).IsKnown);
        Assert.True(new VisitorState(VisitorState.Encode(1, [], [], [])).IsKnown);
    }

    [Fact]
    public void A_state_with_activity_can_be_read_by_a_release_that_does_not_know_it()
    {
        var recent = new RecentProduct(1, Interest.Bought, 50);
        var habit = (ulong.MaxValue - 5, new Habit(40_000, Habit.MaxDays, 49));
        var term = new SearchTerm(uint.MaxValue, 40_000, 12, IsCategory: true);
        var plain = VisitorState.Encode(9, ["p"], [], [], 7, [("q", Interest.Wished)]);
        var value = VisitorActivity.Append(plain, [recent], [habit], [term]);

        var activity = new VisitorState(value).Activity;
        Assert.Equal((recent, habit, term), (activity.GetRecent(0), activity.GetHabit(0), activity.GetTerm(0)));
        var released = new VisitorActivity([.. value[..^4], .. value[^3..]]);
        Assert.Equal((habit, false, true), (released.GetHabit(0), released.IsComplete, activity.IsComplete));
        Assert.Equal(0, new VisitorState(plain).Activity.Length);

        // Such a release drops the incomplete word, and searches all the others.
        Assert.Equal(Interest.Wished, GetInterest(value[..^4], "q"));
    }

    private static Interest? GetInterest(byte[] state, string product) =>
        new VisitorState(state).GetInterest(new Product(product, 0));
}
