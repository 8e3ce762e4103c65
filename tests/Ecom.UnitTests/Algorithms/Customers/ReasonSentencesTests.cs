using CsCheck;
using Ecom.Algorithms.Customers;

namespace Ecom.UnitTests.Algorithms.Customers;

public sealed class ReasonSentencesTests
{
    private const long Day = 86_400_000;
    private const long Now = 1_000 * Day;

    private static readonly string[] _subjects =
    [
        "days since the last order", "orders", "spent in all", "days since the last visit",
        "products put into the cart in 30 days",
    ];

    [Theory]
    [InlineData(15, "Has ordered once and has not been back for 15 days.")]
    [InlineData(2, "Has ordered only once, 15 days ago.")]
    public void A_customer_who_visited_is_not_said_to_have_stayed_away(int visit, string text) =>
        Assert.Equal(text, Assert.Single(Explain([15], [visit], [-1, -1, 0, -1, 0])).Text);

    [Fact]
    public void A_contribution_that_the_history_does_not_support_is_left_out() => Assert.Equal(
        ["Has spent $100 in total.", "Added a product to the cart 1 day ago."],
        Explain([33, 25, 17, 9, 1], [1], [-3, -3, 2, -3, 1]).Select(one => one.Text));

    [Fact]
    public void The_orders_explain_a_prediction_without_a_purchase_model() => Assert.Equal(
        [
            "Has not ordered for 60 days, but used to order about every 8 days.",
            "Has ordered 3 times in the last 77 days.",
        ],
        Explain([76, 68, 60], [], []).Select(one => one.Text));

    [Fact]
    public void A_long_absence_is_stated_although_the_purchase_model_ignores_it() => Assert.Equal(
        [
            "Has ordered 3 times in the last 81 days.",
            "Has not ordered for 70 days, but used to order about every 5 days.",
        ],
        Explain([80, 75, 70], [], [0, 1]).Select(one => one.Text));

    [Fact]
    [Trait("Category", "Slow")]
    public void Every_customer_gets_grammatical_sentences_on_different_subjects() =>
        Gen.Select(Gen.Int[-1, 200].Array[1, 6], Gen.Int[0, 40].Array[0, 4], Gen.Double[-1, 1].Array[0, 5])
            .Sample(
                (orders, visits, weights) =>
                {
                    var reasons = Explain(orders, visits, weights);

                    Assert.InRange(reasons.Count, 1, 3);
                    Assert.Distinct(reasons.Select(one => one.Reason.Name));
                    foreach (var (reason, text) in reasons)
                    {
                        Assert.True(double.IsFinite(reason.Value));
                        Assert.DoesNotMatch(@"\b[01] (days|times)|-|NaN", text);
                        Assert.Equal(reason.Weight < 0, text.Split(' ').Any(one => one is "not" or "only" or "no"));
                    }
                },
                iter: 2_000);

    [Fact]
    public void An_hour_before_and_after_signing_in_counts_once()
    {
        var row = new float[CustomerRow.Names.Count];
        CustomerVisit[] visits = [new(Now - Day, Now - Day + 5, 2, 0, 0), new(Now - Day, Now - Day, 3, 0, 0)];

        CustomerRow.Fill(row, [new(Now - Day, 20, 1, 1)], visits, Now);

        var values = CustomerRow.Names.Zip(row.Select(value => Math.Round(Math.Exp(value) - 1))).ToDictionary();
        Assert.Equal((1, 5), (values["hours in the shop in 7 days"], values["products looked at in 7 days"]));
    }

    private static IReadOnlyList<ReasonSentence> Explain(int[] orders, int[] visits, double[] weights)
    {
        var past = new CustomerActivity(
            [.. orders.OrderDescending().Select(ago => new CustomerOrder(Now - (ago * Day), 20, 1, 1))],
            [.. visits.Select(ago => new CustomerVisit(Now - (ago * Day), 0, 2, 1, 0))]);
        return new ReasonSentences(past, Now).ExplainBuyer(
            _subjects.Zip(weights, (name, weight) => new CustomerReason(name, 0, weight)), 30, amount => $"${amount}");
    }
}
