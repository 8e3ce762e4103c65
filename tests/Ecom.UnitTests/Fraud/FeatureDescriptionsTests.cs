using Ecom.Fraud.Features;
using Ecom.Fraud.Rules;
using Ecom.Rules.Checking;

namespace Ecom.UnitTests.Fraud;

/// <summary>A model's reasons are complete sentences.</summary>
public sealed class FeatureDescriptionsTests
{
    [Theory]
    [InlineData("amount", 80_000, 4_200, "800 GBP; usual here: 42 GBP.")]
    [InlineData("customer_mean_amount_30d_with_this", 80_000, 5_390,
        "800 GBP on average by this customer in the last 30 days; usual here: 53.90 GBP.")]
    [InlineData("device_since_first_payment_365d", double.NaN, 9_374_000, "First payment on this device.")]
    [InlineData("device_since_first_payment_365d", 5_400, 172_800,
        "First payment on this device 1.5 hours ago; usually 2 days.")]
    [InlineData("amount_z_score", 1.83, 0, "Larger than this customer's usual orders.")]
    [InlineData("network_customers_1d_with_this", 8, 1,
        "8 customers from this internet network in the last day; usually 1.")]
    [InlineData("card_country_differs_from_ip", 1, 0, "Card and internet connection are of different countries.")]
    [InlineData("ip_failures_1h", 1, 0, "1 payment refused by the bank from this internet connection in the last hour;"
        + " usually 0.")]
    [InlineData("customer_payments_365d", 0, 4, "No payment by this customer in the last year; usually 4.")]
    [InlineData("customer_refund_share_365d", 0.95, 0.1,
        "95 % of the money paid by this customer in the last year was refunded.")]
    [InlineData("of_another_release", 2, 2, "Of another release: 2.")]
    public void A_value_is_described_in_a_sentence(string feature, double value, double usual, string sentence) =>
        Assert.Equal(sentence, FeatureDescriptions.Sentence(feature, value, usual, "GBP"));

    [Fact]
    public void Every_feature_has_its_sentence_whatever_its_value()
    {
        foreach (var feature in PaymentVector.Names)
        {
            foreach (var value in new[] { double.NaN, 0, 1, 3.75, 1e6 })
            {
                var sentence = FeatureDescriptions.Sentence(feature, value, 2, "GBP");
                var unnamed = $"{ReasonFormat.Capitalize(feature.Replace('_', ' '))}:";
                Assert.True(
                    sentence.EndsWith('.') && !sentence.Contains('_')
                        && !sentence.StartsWith(unnamed, StringComparison.Ordinal),
                    $"{feature} at {value}: {sentence}");
            }
        }
    }

    [Theory]
    [InlineData("amount", "minor units of GBP", "The amount of the payment.")]
    [InlineData("card_payments_1h", "number", "Payments with this card in the last hour.")]
    [InlineData("device_customers_7d_with_this", "number",
        "Customers on this device in the last 7 days, with this payment.")]
    [InlineData("customer_since_payment_365d", "seconds", "Time since the last payment by this customer.")]
    [InlineData("customer_is_new", "0 or 1", "1: New customer. 0: Known customer.")]
    [InlineData("email_domain", null, "Domain of the e-mail address, in lower case.")]
    public void A_feature_has_a_unit_and_a_meaning(string feature, string? unit, string text) =>
        Assert.Equal((unit, text), FeatureDescriptions.Describe(feature, "GBP"));

    [Fact]
    public void Every_feature_that_rules_can_use_has_a_description() => Assert.All(
        RuleSchema.Language.Schema.Features,
        feature =>
        {
            var (unit, text) = FeatureDescriptions.Describe(feature.Name, "GBP");
            Assert.Equal(feature.Type == RuleType.Text, unit is null);
            Assert.DoesNotContain("_", text, StringComparison.Ordinal);
        });

    [Theory]
    [InlineData(450, "GBP", "4.50 GBP")]
    [InlineData(120_000, "GBP", "1,200 GBP")]
    [InlineData(1_200, "JPY", "1,200 JPY")]
    [InlineData(1_500, "KWD", "1.500 KWD")]
    public void Money_has_the_digits_of_its_currency(double minor, string currency, string shown) =>
        Assert.Equal(shown, ReasonFormat.Money(minor, currency));
}
