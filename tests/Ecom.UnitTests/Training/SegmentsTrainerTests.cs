using System.Text.Json;
using Ecom.Algorithms.Segmentation;
using Ecom.Testing;
using Ecom.Training.Data;
using Ecom.Training.Monitoring;
using Ecom.Training.Tasks;
using Ecom.Training.Trainers;

namespace Ecom.UnitTests.Training;

[Trait("Category", "Slow")]
public sealed class SegmentsTrainerTests
{
    private static readonly object _quick = new { restarts = 3, most = 5 };

    [Fact]
    public async Task Planted_kinds_of_customers_are_found_and_beat_cuts_by_spend()
    {
        var (result, artefact) = await InProcessTraining.RunAsync("segments", Store(Orders()), _quick);

        Assert.Equal(3, result.Metrics["segments"]);
        Assert.True(result.Metrics["silhouette"] > 0.6);
        Assert.True(result.Metrics["silhouette"] > 1.2 * result.Baselines["spend-quantiles"]["silhouette"]);
        Assert.Equal(0, result.Baselines["one-segment"]["silhouette"]);
        var model = SegmentModel.Read(new MemoryStream(artefact));
        Assert.Equal(90, model.Segments.Sum(segment => segment.Customers));
        Assert.Equal("New", model.Assign(new RfmValues(0, 20, 1, 300) { AgeDays = 20 }).Name);
    }

    [Fact]
    public async Task Live_quality_on_unchanged_data_matches_the_training()
    {
        var (result, artefact) = await InProcessTraining.RunAsync("segments", Store(Orders()), _quick);

        var live = await new LiveQuality("segments", 1, PlantedTastes.Start, Store(Orders()))
            .MeasureAsync(new MemoryStream(artefact), default);
        Assert.Equal(result.Metrics["silhouette"], live!.Metrics["silhouette"], 0.1);
    }

    [Fact]
    public async Task Same_data_and_seed_give_the_same_bytes_in_whatever_order_rows_come()
    {
        var (first, bytes) = await InProcessTraining.RunAsync("segments", Store(Orders()), _quick);
        var (second, others) = await InProcessTraining.RunAsync(
            "segments", Store(Orders().Reverse()), _quick, threads: 2);
        Assert.Equal(bytes, others);
        Assert.Equal(first.DataSet, second.DataSet);
        Assert.Equal(first.Metrics, second.Metrics);
    }

    [Fact]
    public async Task Cancelled_orders_and_unknown_customers_do_not_count()
    {
        var more = Orders()
            .Append(Order("x", "c0", 5, 1_000_000, cancelled: true))
            .Append("""{"orderId":"y","at":"2026-01-03T00:00:00Z","amount":1,"cancelled":false}""");
        var (_, with) = await InProcessTraining.RunAsync("segments", Store(more), _quick);
        var (_, without) = await InProcessTraining.RunAsync("segments", Store(Orders()), _quick);
        Assert.Equal(without, with);
    }

    [Fact]
    public async Task Refunded_amounts_and_fully_refunded_customers_do_not_count()
    {
        var more = Orders(refunded: 500).Append(Order("x", "nobody", 5, 1_000, refunded: 1_000));
        var (_, with) = await InProcessTraining.RunAsync("segments", Store(more), _quick);
        var (_, without) = await InProcessTraining.RunAsync("segments", Store(Orders()), _quick);
        Assert.Equal(without, with);
    }

    [Fact]
    public async Task The_champion_configuration_is_measured_on_the_same_customers()
    {
        var options = InProcessTraining.Json(new { fewest = 5, most = 5 });
        var config = new ChampionConfig { Version = 1, Trainer = "segments", Options = options };
        var (result, _) = await InProcessTraining.RunAsync("segments", Store(Orders()), _quick, config);
        Assert.Equal(5, result.Champion!["segments"]);
        Assert.True(result.Champion["silhouette"] < result.Metrics["silhouette"]);
    }

    [Fact]
    public async Task Too_few_customers_fail_and_say_what_to_do()
    {
        var few = Orders().Where(line => line.Contains("\"c1", StringComparison.Ordinal));
        var error = await Assert.ThrowsAsync<TrainingException>(
            () => InProcessTraining.RunAsync("segments", Store(few)));
        Assert.Contains("customers with orders, at least 50", error.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<TrainingException>(() => InProcessTraining.RunAsync("segments", Store([])));
    }

    [Fact]
    public void The_maximum_cannot_be_below_the_minimum()
    {
        var error = Assert.Throws<TrainerOptionsException>(() => TrainerCatalogue.Find("segments")!.ReadOptions(
            JsonSerializer.Deserialize<JsonElement>("""{"fewest":5,"most":4}""")));
        Assert.Equal("most", Assert.Single(error.Errors).Key);
    }

    private static DataSource Store(IEnumerable<string> lines) =>
        StubDataSource.With(PlantedTastes.ToBody(lines));

    // Three kinds that no single value separates: the first two spend the same, and the last two are equally recent.
    private static IEnumerable<string> Orders(int refunded = 0)
    {
        for (var customer = 0; customer < 90; customer++)
        {
            var (orders, amount, lastDay) = (customer % 3) switch
            {
                0 => (12, 1_000, 195),
                1 => (2, 6_000, 20),
                _ => (1, 300, 190),
            };
            for (var order = 0; order < orders; order++)
            {
                var day = lastDay - (order * 2) + (customer % 5);
                var kept = amount + (customer * 2);
                yield return Order($"{customer}-{order}", $"c{customer}", day, kept + refunded, refunded: refunded);
            }
        }
    }

    private static string Order(
        string id, string customer, int day, int amount, bool cancelled = false, int refunded = 0)
    {
        var at = PlantedTastes.Start.AddDays(day);
        return JsonSerializer.Serialize(
            new { orderId = id, customerId = customer, at, amount, cancelled, refunded }, JsonSerializerOptions.Web);
    }
}
