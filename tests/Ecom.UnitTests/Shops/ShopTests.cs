using Ecom.Shops;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Shops;

public sealed class ShopTests
{
    [Theory]
    [InlineData("UTC", "2026-03-08T02:00:00Z", "2026-03-08")]
    [InlineData("America/New_York", "2026-03-08T02:00:00Z", "2026-03-07")]
    [InlineData("America/New_York", "2026-03-08T04:59:59Z", "2026-03-07")]
    [InlineData("America/New_York", "2026-03-08T05:00:00Z", "2026-03-08")]
    [InlineData("America/New_York", "2026-03-09T04:00:00Z", "2026-03-09")]
    [InlineData("Asia/Kolkata", "2026-03-08T18:30:00Z", "2026-03-09")]
    [InlineData("Pacific/Kiritimati", "2026-03-08T10:00:00Z", "2026-03-09")]
    public void A_day_begins_at_midnight_in_the_shop(string zone, string instant, string day)
    {
        var shop = new Shop(Options.Create(new ShopOptions { TimeZone = zone }));

        Assert.Equal(DateOnly.Parse(day), shop.GetDay(DateTimeOffset.Parse(instant)));
        Assert.Equal(DateOnly.Parse(day), shop.GetDay(DateTimeOffset.Parse(instant).ToOffset(TimeSpan.FromHours(9))));
    }

    [Theory]
    [InlineData("Europe/Berlin", true)]
    [InlineData("Berlin", false)]
    [InlineData("", false)]
    [InlineData("+02:00", false)]
    [InlineData("../../etc/passwd", false)]
    public void An_unknown_time_zone_is_rejected_with_a_hint(string zone, bool known)
    {
        var result = new ShopOptions.Validator().Validate(null, new ShopOptions { TimeZone = zone });

        Assert.Equal(known, result.Succeeded);
        if (!known)
        {
            Assert.Contains($"\"{zone}\"", result.FailureMessage);
            Assert.Contains("Europe/Berlin", result.FailureMessage);
            Assert.Contains("Shop__TimeZone", result.FailureMessage);
        }
    }
}
