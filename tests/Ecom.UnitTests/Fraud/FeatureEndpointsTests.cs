using Ecom.Fraud.Features;

namespace Ecom.UnitTests.Fraud;

public sealed class FeatureEndpointsTests
{
    [Fact]
    public void An_unknown_entity_is_rejected_with_the_known_ones() => Assert.Equal(
        "'shoe' is unknown. Use one of: customer, card.", FeatureEndpoints.Unknown("shoe", ["customer", "card"]));
}
