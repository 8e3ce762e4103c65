using System.Net;
using Ecom.Hosting.Keys;

namespace Ecom.UnitTests.Keys;

public sealed class VisitorTests
{
    [Theory]
    [InlineData("203.0.113.9", "::ffff:203.0.113.9", true)]
    [InlineData("203.0.113.9", "203.0.113.10", false)]
    [InlineData("2001:db8:1:2::1", "2001:db8:1:2:ffff::9", true)]
    [InlineData("2001:db8:1:2::1", "2001:db8:1:3::1", false)]
    public void A_visitor_is_an_address_or_the_network_of_a_household(string one, string other, bool same) =>
        Assert.Equal(same, GetVisitor(one) == GetVisitor(other));

    private static UInt128 GetVisitor(string address) => VisitorRateLimiter.GetVisitorKey(IPAddress.Parse(address));
}
