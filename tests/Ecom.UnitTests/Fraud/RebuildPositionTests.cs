using Ecom.Fraud.Payments;
using Ecom.Fraud.Recovery;

namespace Ecom.UnitTests.Fraud;

public sealed class RebuildPositionTests
{
    [Fact]
    public void Payments_and_the_log_advance_together()
    {
        for (var place = new RebuildPosition(); place.Payments < 50_000;)
        {
            place = place.PaymentsLag(50_000, 1_000_000)
                ? place with { Payments = place.Payments + 1_000 }
                : place with { Events = place.Events + 10_000 };

            Assert.Equal(place.Payments / 50_000.0, place.Events / 1_000_000.0, tolerance: 0.021);
        }
    }

    [Fact]
    public void A_position_round_trips()
    {
        RebuildPosition[] places =
        [
            new() { Payment = new PaymentKey("a \"b\"", "p:1"), Payments = 3, Cursor = "812-40", Events = 40 },
            new() { Payment = null },
        ];

        Assert.Equal(places, places.Select(place => RebuildPosition.Parse(place.Encode())));
    }
}
