using Ecom.Api.Forecasting;
using Ecom.Forecasting.Suppliers;

namespace Ecom.UnitTests.Forecasting;

public sealed class SupplyRulesTests
{
    [Theory]
    [InlineData(0.95, true)]
    [InlineData(1, false)]
    [InlineData(double.NaN, false)]
    public void A_service_level_must_be_an_attainable_share(double level, bool isRight) => Assert.Equal(
        !isRight,
        SupplyRules.Validate(
            new ProductSupply
            {
                ProductId = "tea", ServiceLevel = level, UpdatedAt = DateTimeOffset.UnixEpoch, UpdatedBy = "ann",
            },
            new DateOnly(2026, 3, 1)).ContainsKey("serviceLevel"));
}
