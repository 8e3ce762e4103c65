using Ecom.Cli.Simulator.Fashion;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>How often the analysis finds a planted incident. The method was developed on seeds below 100.</summary>
[Trait("Length", "Long")]
public sealed class PlantedCauseTests
{
    private static readonly DateOnly _last = new(2025, 10, 19);

    [Theory]
    [InlineData(IncidentKind.StockOut, 3_000)]
    [InlineData(IncidentKind.LostCampaign, 3_000)]
    [InlineData(IncidentKind.BrokenMobileCheckout, 3_000)]
    [InlineData(IncidentKind.PriceRise, 30_000)]
    public void A_planted_incident_ranks_first_in_nine_of_ten_runs(IncidentKind kind, int customers) => Assert.InRange(
        FindFirstCauses(10, customers, PlantedShop.Plant(kind, _last))
            .Count(cause => cause == PlantedShop.Incidents[kind].Cause),
        9,
        10);

    [Fact]
    public void At_most_one_quiet_week_in_twenty_names_a_cause() =>
        Assert.InRange(FindFirstCauses(20, 3_000).Count(cause => cause is not null), 0, 1);

    private static IEnumerable<string?> FindFirstCauses(int runs, int customers, params Incident[] incidents) =>
        from seed in Enumerable.Range(101, runs)
        let options = new FashionOptions { Seed = seed, Customers = customers, Days = 56, Incidents = incidents }
        select PlantedShop.From(FashionShop.Generate(options with { TruthOnly = true }, _last)).Explain(_last).Causes
            .Select(cause => $"{cause.Kind} {cause.Filter}").FirstOrDefault();
}
