using Ecom.Fraud.Rules;

namespace Ecom.UnitTests.Fraud;

public sealed class RuleApprovalTests
{
    [Theory]
    [InlineData(false, 1, true)]
    [InlineData(false, 2, false)]
    [InlineData(true, 0, false)]
    [InlineData(true, 1, false)]
    public void Only_a_sole_key_approves_its_own_rule(bool isPerson, int clients, bool expected) =>
        Assert.Equal(expected, RuleLifecycle.MayApproveOwn(isPerson, clients));
}
