using Ecom.Api.Fraud;
using Ecom.Fraud.Scoring;
using Ecom.Testing;

namespace Ecom.UnitTests.Fraud;

public sealed class ModelReasonTests
{
    private const double Day = 86_400;

    [Theory]
    [InlineData("customer_since_first_seen_365d", 106 * Day, 100 * Day, false)]
    [InlineData("customer_since_first_seen_365d", 106 * Day, 300 * Day, false)]
    [InlineData("customer_since_first_seen_365d", 106 * Day, 60, true)]
    [InlineData("amount", 5_000, 6_000, false)]
    [InlineData("amount", 5_000, 30_000, true)]
    [InlineData("card_country_differs_from_ip", 0, 0, false)]
    [InlineData("card_country_differs_from_ip", 0, 1, true)]
    [InlineData("mailbox_cards_unusual", 0, 0.8, false)]
    [InlineData("mailbox_cards_unusual", 0, 4, true)]
    [InlineData("amount_over_customer_max", 0.4, 1.04, false)]
    [InlineData("ip_customers_1d", 0, 1, false)]
    [InlineData("ip_customers_1d", 0, 5, true)]
    [InlineData("mailbox_authenticated_share", 0.3, 0, false)]
    [InlineData("is_weekend", 0, 1, false)]
    public void Only_a_value_that_stands_out_is_a_reason(string feature, double usual, double value, bool isReason) =>
        Assert.Equal(
            isReason ? $"model:{feature}" : "model:score",
            Assert.Single(Assess(usual, (feature, value)).Reasons()).Code);

    [Theory]
    [InlineData(3, 262, "model:score")]
    [InlineData(12, 14, "model:email_domain_frauds_30d")]
    public void A_mail_provider_is_a_reason_only_beyond_chance(int frauds, int payments, string code) => Assert.Equal(
        code,
        Assert.Single(
            Assess(1, ("email_domain_frauds_30d", frauds), ("email_domain_payments_30d", payments)).Reasons()).Code);

    [Fact]
    public void A_fact_is_named_once_but_a_stored_duplicate_can_be_verified()
    {
        var assessment = Assess(5_000, ("amount", 27_400), ("customer_mean_amount_1d_with_this", 27_400));

        var reason = Assert.Single(assessment.Reasons());
        Assert.Equal("model:amount", reason.Code);
        Assert.Equal("model:score", Assert.Single(assessment.Reasons("amount_over_customer_habit")).Code);
        var stored = reason with { Code = "model:customer_mean_amount_1d_with_this" };
        Assert.Equal(2, assessment.Recompute(stored).Contribution);
    }

    [Theory]
    [InlineData(null, "The payment names no device.")]
    [InlineData(0.0, "First payment on this device.")]
    public void An_absent_entity_is_reported_once_and_not_treated_as_new(double? payments, string text) => Assert.Equal(
        text,
        Assert.Single(
            Assess(Day, ("device_since_first_payment_365d", null), ("device_payments_1h", payments)).Reasons()).Text);

    // Every feature raises the score. The usual value is that of the first one.
    private static Assessment Assess(double usual, params (string Name, double? Value)[] features)
    {
        string[] names = [.. features.Select(feature => feature.Name), "second", "third"];
        var model = PlantedFraudModel.Create(
            0, 0.9, 0.1, DateTimeOffset.UnixEpoch, [.. Enumerable.Repeat((float)usual, 9)], names[..3]);
        var prediction = new ModelPrediction { Version = 1, Score = 0.9, Anomaly = null, Decision = default };
        return new Assessment(prediction, new ServedModel(1, model, "GBP"), features.ToDictionary(), [3, 2, 1]);
    }
}
