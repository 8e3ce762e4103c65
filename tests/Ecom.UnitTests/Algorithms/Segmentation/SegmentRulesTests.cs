using CsCheck;
using Ecom.Algorithms.Segmentation;

namespace Ecom.UnitTests.Algorithms.Segmentation;

public sealed class SegmentRulesTests
{
    // A released model, which lists only some of the segments.
    private static readonly SegmentModel _model = SegmentModel.Read(new MemoryStream("""
        {"Scaling":{"Means":[3,1.2,5],"Deviations":[1,0.6,1]},"NewDays":30,"LapsedDays":31,"Choices":[],
         "Segments":[{"Name":"New","Centroid":[0,0,0],"Customers":1}]}
        """u8.ToArray()));

    private static readonly Gen<(RfmValues Row, SegmentSignals Signals)> _customers =
        from recency in Gen.OneOf(Gen.Int[0, 60], Gen.Int[0, 500])
        from orders in Gen.Int[1, 8]
        from spent in Gen.Int[-100, 600]
        from visit in Gen.Int[0, 100].Nullable()
        from active in Gen.Int[0, 100]
        from buys in Gen.Int[0, active]
        from previous in Gen.Int[0, 10]
        select (
            new RfmValues(0, recency, orders, spent) { AgeDays = recency + (20 * (orders - 1)) },
            new SegmentSignals(visit, buys / 100.0, active / 100.0, SegmentNames.All.ElementAtOrDefault(previous)));

    [Fact]
    public void A_segment_agrees_with_the_predictions_and_visits_of_its_customers() =>
        Gen.Select(_customers, Gen.Int[31, 400]).Sample(
            (customer, lapsed) =>
            {
                var ((row, signals), model) = (customer, _model with { LapsedDays = lapsed });
                var name = model.Assign(row, signals).Name;

                Assert.Equal(row.AgeDays <= 30, name == "New");
                Assert.False(name is "At risk" or "About to sleep" or "Hibernating" or "Lost"
                    && (signals.Buys >= 0.5 || signals.DaysSinceVisit <= 14 || row.RecencyDays <= 14));
                Assert.False(name is "Champions" or "Loyal" or "Big spenders" or "Promising"
                    && (signals.Active < 0.5 || signals.Buys <= 0.5 || row.Monetary <= 0));
                Assert.False(name is "Champions" && signals.Buys < 0.5);
                Assert.False(name is "Hibernating" or "Lost" && row.RecencyDays < 90);
                Assert.Equal(name, model.Assign(row, signals with { Previous = name }).Name);
            },
            iter: 20_000);

    [Fact]
    public void A_wavering_prediction_does_not_move_a_customer_back_and_forth() => _customers.Sample(
        (row, signals) =>
        {
            var names = new List<string?> { signals.Previous };
            foreach (var by in new[] { 1.05, 0.95, 1.05, 0.95, 1.05 })
            {
                var next = signals with { Buys = signals.Buys * by, Active = signals.Active * by };
                names.Add(_model.Assign(row, next with { Previous = names[^1] }).Name);
            }

            Assert.Single(names.Skip(3).Distinct());
        },
        iter: 20_000);

    [Theory]
    [InlineData("Champions", 40, 9, 900, 0.87)]
    [InlineData("Loyal", 5, 3, 100, 0.6)]
    [InlineData("Big spenders", 5, 2, 900, 0.6)]
    [InlineData("Promising", 5, 2, 50, 0.6)]
    [InlineData("Need attention", 5, 4, 0, 0.6)]
    [InlineData("Need attention", 20, 2, 900, 0.45)]
    [InlineData("Need attention", 68, 6, 900, 0.6)]
    [InlineData("At risk", 60, 9, 900, 0.2)]
    [InlineData("About to sleep", 31, 1, 50, 0.2)]
    [InlineData("Hibernating", 90, 1, 50, 0.2)]
    [InlineData("Lost", 180, 2, 50, 0.05)]
    public void Every_segment_can_occur(string name, int recency, int orders, double spent, double buys) =>
        Assert.Equal(
            name, _model.Assign(new(0, recency, orders, spent) { AgeDays = 200 }, new(null, buys, 0.9, null)).Name);
}
