using Ecom.Shops;

namespace Ecom.UnitTests.Hosting;

public sealed class DecimalTests
{
    [Fact]
    public void A_double_becomes_the_decimal_that_was_written() => Assert.Equal(
        [0.1m, 0.3m, 49.99m, 0.01m, -0.00001m, 1200m],
        new[] { 0.1, 0.1 + 0.2, 49.99, Math.Pow(10, -2), -1e-5, 1200 }.Select(value => value.ToDecimal()));
}
