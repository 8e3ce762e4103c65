using Ecom.Api.Fraud;
using Ecom.Contracts;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Decisions;

namespace Ecom.UnitTests.Fraud;

public sealed class PendingPaymentTests
{
    [Theory]
    [InlineData("p1", "c2", "d2")]
    [InlineData("p2", "c1", "d2")]
    [InlineData("p2", "c2", "d1")]
    public void Payments_that_share_an_id_a_customer_or_a_device_share_a_lock(string id, string customer, string device)
    {
        Assert.Single(Create("p1", "c1", "d1").LockKeys.Intersect(Create(id, customer, device).LockKeys));
    }

    [Fact]
    public void Terminals_domains_and_networks_take_no_lock()
    {
        Assert.Empty(Create("p1", "c1", "d1").LockKeys.Intersect(Create("p2", "c2", "d2").LockKeys));
    }

    [Fact]
    public void The_decision_time_has_the_precision_of_the_database()
    {
        var at = new DateTimeOffset(2026, 11, 30, 12, 0, 0, TimeSpan.Zero);
        var requested = Create("p1", "c1", "d1", at.AddTicks(47));

        Assert.Equal(at.AddTicks(40), requested.Payment.AttemptedAt);
    }

    private static PendingPayment Create(
        string id, string? customer, string? device, DateTimeOffset at = default) => new(
        new PaymentAttempted
        {
            EventId = Guid.NewGuid(),
            PaymentId = id,
            CustomerId = customer,
            TerminalId = "t",
            EmailDomain = "mail.example",
            Amount = new Money { Amount = 1, Currency = "GBP", BaseAmount = 1, BaseCurrency = "GBP" },
            Source = new Source { DeviceId = device, IpNetworkHash = "n" },
            AttemptedAt = at,
            ReceivedAt = default,
            PartitionKey = id,
        },
        Arrival.Bus);
}
