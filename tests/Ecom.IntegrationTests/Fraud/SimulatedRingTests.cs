using Ecom.Testing;
using Xunit;
using Xunit.Abstractions;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Tests ring detection on a simulated shop with households, offices and other honest customers.</summary>
[Trait("Length", "Long")]
public sealed class SimulatedRingTests(ShopFixture fixture, ITestOutputHelper output) : IClassFixture<ShopFixture>
{
    [Fact]
    public async Task Each_ring_raises_one_alert_by_its_third_account_with_few_false_positives()
    {
        var simulated = new SimulatedRings(seed: 11);
        await simulated.FeedAsync(fixture);

        var figures = await simulated.MeasureAsync(fixture.Database.ConnectionString);
        output.WriteLine(figures.ToString());
        foreach (var ring in figures.Rings)
        {
            output.WriteLine(ring.ToString());
        }

        Assert.InRange(figures.Rings.Count, 12, 22);
        Assert.All(figures.Rings, ring => Assert.True(ring.IsRight, ring.ToString()));
        Assert.InRange(figures.Precision, 0.8, 1);
    }
}

/// <summary>
/// Runs two replicas with the clock at the end of the simulated history, accepting old payments as on time.
/// </summary>
public sealed class ShopFixture : FraudFixture
{
    protected override Dictionary<string, string?> Settings { get; } = new() { ["Fraud:LateAfter"] = "365.00:00:00" };

    protected override TimeProvider Clock { get; } = new SetClock(SimulatedRings.End);
}
