using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.UnitTests.Lab.Evaluate;

[Trait("Category", "Slow")]
public sealed class PlannedSeriesTests
{
    [Fact]
    public void Known_prices_forecast_better_than_history_alone()
    {
        var path = Path.GetTempFileName();
        try
        {
            File.WriteAllLines(path, Lines());

            var all = PlannedSeries.Read(new FileInfo(path), "week", "units", ["price", "deal"], "store");
            var result = new PlannedEvaluation("shop", all, 10, CancellationToken.None).Run();

            Assert.Equal(15, all.Count);
            var (last, planned) = (result.Rows[0].Metrics["wape"], result.Rows[1].Metrics["wape"]);
            Assert.InRange(planned, 0, last / 2);
            Assert.Equal(0, result.Rows[1].Metrics["bias of the mean"], 0.1);
        }
        finally
        {
            File.Delete(path);
        }
    }

    // Sales triple at a price that is a third lower, at irregular times.
    private static IEnumerable<string> Lines()
    {
        var random = new Random(5);
        yield return "unique_id,store,week,units,price,deal";
        for (var product = 0; product < 15; product++)
        {
            for (var week = 1; week <= 60; week++)
            {
                var isDeal = random.NextDouble() < 0.25;
                var units = (20 + product) * (isDeal ? 3 : 1) * (0.9 + (0.2 * random.NextDouble()));
                yield return FormattableString.Invariant(
                    $"p{product},s{product % 5},{week},{units:0},{(isDeal ? 2 : 3)},{(isDeal ? 1 : 0)}");
            }
        }
    }
}
