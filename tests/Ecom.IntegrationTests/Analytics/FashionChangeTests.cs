using System.Text.Json;
using Ecom.Api.Analytics;
using Ecom.Cli.Simulator.Fashion;
using Ecom.IntegrationTests.Ingestion;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>The service reaches the same conclusions from a shop's messages as the analysis of its truth.</summary>
[Trait("Length", "Long")]
public sealed class FashionChangeTests(AnalyticsFixture analytics) : AnalyticsTest(analytics)
{
    // In winter, London's days are the simulator's.
    private static readonly DateOnly _last = new(2025, 3, 23);

    [Theory]
    [InlineData(IncidentKind.StockOut, IncidentKind.LostCampaign)]
    [InlineData(IncidentKind.BrokenMobileCheckout, IncidentKind.PriceRise)]
    public async Task Messages_give_the_same_report_as_the_truth(IncidentKind first, IncidentKind second)
    {
        Incident[] incidents = [PlantedShop.Plant(first, _last), PlantedShop.Plant(second, _last)];
        var shop = FashionShop.Generate(new() { Customers = 5_000, Days = 35, Incidents = incidents }, _last);
        var expected = PlantedShop.From(shop).Explain(_last);
        foreach (var messages in (await IngestAsync(shop)).Chunk(1_000))
        {
            await Analytics.PublishAsync(messages);
        }

        var actual = (await Analytics.GetAsync($"/v1/changes?to={_last:O}"))
            .Deserialize<ChangeReport>(JsonSerializerOptions.Web)!;

        Assert.Contains(PlantedShop.Incidents[first].Cause, Name(actual));
        Assert.Equal(Name(expected), Name(actual));
        Assert.Equal(
            (expected.Summary, expected.Change, expected.UsualChange),
            (actual.Summary, actual.Change, actual.UsualChange));
        Assert.Equal(expected.Split.TakeLast(2), actual.Split.TakeLast(2));
        Assert.Equal(expected.Events.OrderBy(one => one.Text), actual.Events.OrderBy(one => one.Text));

        // The truth has no visits of fraudsters, and credits an order to the channel of its own visit.
        Assert.All(GetAmounts(expected).Zip(GetAmounts(actual)), pair =>
            Assert.Equal(pair.First, pair.Second, tolerance: 0.05 * expected.PreviousNetSales));
    }

    private static IEnumerable<string> Name(ChangeReport report) =>
        report.Causes.Select(cause => $"{cause.Kind} {cause.Filter}");

    private static IEnumerable<long> GetAmounts(ChangeReport report) =>
        report.Causes.Select(cause => cause.Amount).Append(report.Split[0].Amount);

    // Returns what ingestion publishes. Its broker is another one, so that the test knows when all is consumed.
    private async Task<List<object>> IngestAsync(FashionHistory shop)
    {
        using var broker = await Analytics.Backends.BorrowVirtualHostAsync("ingestion");
        await using var ingestion = await FashionMessages.StartIngestionAsync(Analytics.Backends, broker);
        return await FashionMessages.ReadAsync(ingestion, shop);
    }
}
