using System.Globalization;
using System.Text;
using Ecom.Algorithms.Customers;
using Ecom.Training.Monitoring;
using Ecom.Training.Trainers;

namespace Ecom.UnitTests.Training;

/// <summary>Uses a shop whose customers visit a few weeks before they order.</summary>
[Trait("Category", "Slow")]
public sealed class PurchasesTrainerTests
{
    private static readonly DateTimeOffset _end = new(2026, 11, 1, 0, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task Visits_are_learnt_from_as_well_as_orders()
    {
        var (orders, visits) = Shop();
        var (alone, plain) = await InProcessTraining.RunAsync("purchases", StubDataSource.With(orders, "visits", []));
        var (both, artefact) = await InProcessTraining.RunAsync(
            "purchases", StubDataSource.With(orders, "visits", visits));

        Assert.Equal(CustomerRow.OrderFeatureCount, PurchaseModels.Read(new MemoryStream(plain)).Soon.Width);
        Assert.Equal(CustomerRow.Names.Count, PurchaseModels.Read(new MemoryStream(artefact)).Soon.Width);
        Assert.True(
            both.Metrics["auc"] > alone.Metrics["auc"] + 0.1, $"{both.Metrics["auc"]}, alone {alone.Metrics["auc"]}");
        Assert.Equal(both.Baselines["recency"]["auc"], alone.Baselines["recency"]["auc"]);
        Assert.Equal("auc", TrainerCatalogue.Find("purchases")!.Metric);

        var source = StubDataSource.With(orders, "visits", visits);
        var live = await new LiveQuality("purchases", 1, _end.AddDays(-47), source)
            .MeasureAsync(new MemoryStream(artefact), default);
        Assert.Equal((500, _end.AddDays(-17)), (live!.SampleSize, live.To));
        Assert.InRange(live.Metrics["auc"], 0.7, 1);
    }

    private static (byte[] Orders, byte[] Visits) Shop()
    {
        var random = new Random(4);
        var (orders, visits) = (new StringBuilder(), new StringBuilder());
        for (var customer = 0; customer < 500; customer++)
        {
            Order(customer, random.Next(205, 220));
            for (var day = 200; day > 25; day -= 30)
            {
                if (random.Next(2) == 0)
                {
                    var at = day + random.Next(5);
                    visits.AppendLine(CultureInfo.InvariantCulture, $$"""
                        {"customerId":"c{{customer}}","at":"{{Day(at)}}","knownAt":"{{Day(at)}}","views":4,"carts":1}
                        """);
                    Order(customer, at - 25);
                }
            }
        }

        Order(0, 0);
        return (Encoding.UTF8.GetBytes(orders.ToString()), Encoding.UTF8.GetBytes(visits.ToString()));

        void Order(int customer, int daysAgo) => orders.AppendLine(CultureInfo.InvariantCulture, $$"""
            {"orderId":"{{orders.Length}}","customerId":"c{{customer}}","at":"{{Day(daysAgo)}}","amount":1000}
            """);

        static string Day(int ago) => _end.AddDays(-ago).ToString("O", CultureInfo.InvariantCulture);
    }
}
