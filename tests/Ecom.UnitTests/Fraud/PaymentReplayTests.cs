using Ecom.Api.Fraud;
using Ecom.Contracts;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Fraud;
using Ecom.Fraud.Replay;

namespace Ecom.UnitTests.Fraud;

public sealed class PaymentReplayTests
{
    private readonly PaymentReplay _replay = Create();

    [Theory]
    [InlineData(null)]
    [InlineData("match")]
    public void A_late_decline_neither_releases_a_payment_nor_erases_its_checks(string? avsResult)
    {
        var declined = new BankResult { Succeeded = false, AvsResult = avsResult };

        var result = _replay.Decide(Payment(0) with { CodeCheck = "mismatch" }, declined, declined);

        Assert.Equal((FraudDecision.Review, false), (result.Decision, result.StepUp));
        Assert.Equal(1, _replay.Observe(Payment(0.01))["card_failed_checks_1h"]);
    }

    [Theory]
    [InlineData(null, 0)]
    [InlineData("failed", 0)]
    [InlineData("authenticated", 3)]
    public void A_step_up_earns_trust_only_if_it_is_passed(string? result, double days)
    {
        Assert.True(_replay.Decide(Payment(0), afterStepUp: new() { ThreeDsResult = result }).StepUp);

        Assert.Equal(days, _replay.Observe(Payment(3))["card_known_days"]);
    }

    [Theory]
    [InlineData("failed", 1, 1)]
    [InlineData("failed", 4, 0)]
    [InlineData("authenticated", 1, 0)]
    public void A_hold_stays_open_for_three_days_unless_it_is_authenticated(string result, double day, double holds)
    {
        _replay.Decide(Payment(0), afterStepUp: new() { ThreeDsResult = result });

        Assert.Equal(holds, _replay.Observe(Payment(day))["card_open_holds"]);
    }

    [Theory]
    [InlineData("street", null, 0)]
    [InlineData("road", null, 1)]
    [InlineData("str", "st", 0)]
    public void Addresses_are_compared_in_the_same_form(string billing, string? normalized, double differs)
    {
        var vector = _replay.Observe(Payment(0) with
        {
            ShippingAddressHash = "street",
            NormalizedShippingAddressHash = "st",
            BillingAddressHash = billing,
            NormalizedBillingAddressHash = normalized,
        });

        Assert.Equal(differs, vector["shipping_address_differs_from_billing"]);
    }

    // The rule holds every payment until it is declined, or authenticated in the way that a real result reports it.
    private static PaymentReplay Create()
    {
        var config = ReplayConfig.Create(new FraudOptions(), model: null);
        var rule = new RuleDefinition
        {
            When = "coalesce(is_declined, 0) == 0 and coalesce(authentication_failed, 1) == 1",
            Weight = 0.6,
            Action = RuleAction.Review,
            Text = "Held.",
        };
        var rules = config.Rules.With([new NamedRule { Code = "held", Version = 1, Rule = rule }], config.Rules.Rules);
        return new PaymentReplay(config with { Rules = rules });
    }

    private static PaymentAttempted Payment(double day) => new()
    {
        EventId = Guid.NewGuid(),
        PaymentId = $"{Guid.NewGuid()}",
        CustomerId = "customer",
        CardHash = "card",
        Amount = new Money { Amount = 5_000, Currency = "GBP", BaseAmount = 5_000, BaseCurrency = "GBP" },
        Source = new Source(),
        AttemptedAt = DateTimeOffset.UnixEpoch.AddDays(20_000 + day),
        ReceivedAt = default,
        PartitionKey = "customer",
    };
}
