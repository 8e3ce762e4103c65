using Ecom.Contracts;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Fraud;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Features;
using Ecom.Fraud.Replay;
using Ecom.Fraud.Scoring;

namespace Ecom.UnitTests.Fraud;

/// <summary>Default amounts suit a shop in any currency.</summary>
public sealed class DefaultAmountTests
{
    /// <summary>Gets the equivalents of about 20 and 450 euros, in minor units.</summary>
    public static TheoryData<string, long, long> Amounts => new()
    {
        { "GBP", 1_700, 39_000 },
        { "SEK", 22_000, 490_000 },
        { "JPY", 3_600, 80_000 },
        { "HUF", 770_000, 17_000_000 },
        { "INR", 210_000, 4_700_000 },
        { "KWD", 7_200, 160_000 },
    };

    [Theory]
    [MemberData(nameof(Amounts))]
    public void Only_large_payments_of_new_customers_are_held_at_night(string currency, long cheap, long large)
    {
        var replay = new PaymentReplay(ReplayConfig.Create(new FraudOptions { BaseCurrency = currency }, model: null));

        Assert.Equal(FraudDecision.Allow, replay.Process(Payment("cheap", currency, cheap))!.Decision);
        var held = replay.Process(Payment("dear", currency, large))!;
        Assert.Equal(FraudDecision.Review, held.Decision);
        Assert.Equal(["order_at_night"], held.Reasons.Select(reason => reason.Code));
    }

    [Theory]
    [MemberData(nameof(Amounts))]
    public void Card_testing_is_detected_only_for_small_amounts(string currency, long cheap, long large)
    {
        Assert.Equal("true", PaymentVector.ToEvent(Payment("cheap", currency, cheap / 2)).Text(EventField.IsSmall));
        Assert.Equal("false", PaymentVector.ToEvent(Payment("dear", currency, large)).Text(EventField.IsSmall));
    }

    [Fact]
    public void Default_costs_are_equivalent_and_a_configured_amount_is_unchanged()
    {
        var policy = new CostOptions { InsultCost = 7 }.ToPolicy(0, "SEK");

        Assert.Equal((15_000, 7, 3_000), (policy.DisputeFee, policy.InsultCost, policy.ReviewCost));
        Assert.Equal(FraudSeverity.Low, GetSeverity(999_999, new AlertOptions()));
        Assert.Equal(FraudSeverity.Medium, GetSeverity(1_000_000, new AlertOptions()));
        Assert.Equal(FraudSeverity.Medium, GetSeverity(500, new AlertOptions { LargeAmount = 500 }));
    }

    private static FraudSeverity GetSeverity(long amount, AlertOptions options) =>
        Severity.Compute(FraudDecision.Review, 0.5, 1, amount, "SEK", options);

    private static PaymentAttempted Payment(string id, string currency, long amount)
    {
        var night = new DateTimeOffset(2026, 3, 1, 2, 0, 0, TimeSpan.Zero);
        return new PaymentAttempted
        {
            EventId = Guid.NewGuid(),
            PaymentId = id,
            CustomerId = id,
            CardHash = id,
            Amount = new Money { Amount = amount, Currency = currency, BaseAmount = amount, BaseCurrency = currency },
            Source = new Source(),
            AttemptedAt = night,
            ReceivedAt = night,
            PartitionKey = id,
        };
    }
}
