using Ecom.Features;
using Ecom.Features.Payments;

namespace Ecom.UnitTests.Features;

public sealed class TravelTests
{
    private static readonly CountryTable _countries =
        CountryTable.Read(["# where", "GB,54,-2.5", "AU,-25,135", "FR,46.5,2.5", "QA,0,0", "QB,0,90", ""]);

    private static readonly DateTimeOffset _now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Distances_are_great_circles()
    {
        Assert.Equal(6_371 * Math.PI / 2, _countries.DistanceKm("QA", "QB"), 6);
        Assert.Equal(0, _countries.DistanceKm("GB", "GB"));
        Assert.InRange(_countries.DistanceKm("GB", "AU"), 14_500, 15_500);
        Assert.Equal(double.NaN, _countries.DistanceKm("GB", "XX"));
    }

    [Theory]
    [InlineData("GB,54", "Line 1")]
    [InlineData("GB,91,0", "Line 1")]
    [InlineData("gb,1,0", "Line 1")]
    [InlineData("GB,NaN,0", "Line 1")]
    public void An_invalid_line_is_reported(string line, string expected) =>
        Assert.Contains(expected, Assert.Throws<FormatException>(() => CountryTable.Read([line])).Message);

    [Fact]
    public void A_duplicate_country_is_rejected() =>
        Assert.Contains("twice", Assert.Throws<FormatException>(() => CountryTable.Read(["GB,1,1", "GB,2,2"])).Message);

    [Fact]
    public void A_payment_in_Australia_two_hours_after_Britain_is_impossible_travel()
    {
        var (km, kmh) = ComputeTravel("AU", _countries, (-2, "GB"), (-20, "FR"));

        Assert.Equal(_countries.DistanceKm("GB", "AU"), km);
        Assert.Equal(km / 2, kmh, 6);
    }

    [Fact]
    public void Only_payments_within_the_previous_day_count_as_travel()
    {
        Assert.Equal((double.NaN, double.NaN), ComputeTravel("AU", _countries, (-25, "GB"), (0, "FR"), (1, "GB")));
        Assert.Equal((0.0, 0.0), ComputeTravel("GB", _countries, (-1, "GB")));
    }

    [Fact]
    public void Without_a_table_or_a_country_travel_is_missing()
    {
        Assert.Equal((double.NaN, double.NaN), ComputeTravel("AU", null, (-2, "GB")));
        Assert.Equal((double.NaN, double.NaN), ComputeTravel(null, _countries, (-2, "GB")));
        Assert.Equal((double.NaN, double.NaN), ComputeTravel("XX", _countries, (-2, "GB")));
    }

    private static (double Km, double KmPerHour) ComputeTravel(
        string? country, CountryTable? table, params (double Hours, string Country)[] before)
    {
        var memory = new FeatureMemory(FraudFeatures.Set);
        foreach (var (hours, seen) in before)
        {
            memory.Add(Payment(hours, seen));
        }

        var payment = Payment(0, country);
        var vector = new double[PaymentRisk.Names.Count];
        PaymentRisk.Fill(
            payment, [memory.Find(new EntityKey(EntityKind.Customer, "ann"))!], vector, table);
        return (Value("customer_travel_km_1d"), Value("customer_travel_kmh_1d"));

        double Value(string name) => vector[PaymentRisk.Names.Index().Single(pair => pair.Item == name).Index];
    }

    private static ShopEvent Payment(double hours, string? country) => new()
    {
        Kind = ShopEventKind.PaymentAttempted,
        Id = Guid.NewGuid(),
        AtMs = _now.AddHours(hours).ToUnixTimeMilliseconds(),
        Customer = "ann",
        IpCountry = country,
        Amount = 100,
    };
}
