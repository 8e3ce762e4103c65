using Ecom.Api.Fraud;
using Ecom.Fraud.Scoring;
using Ecom.Testing;

namespace Ecom.UnitTests.Fraud;

public sealed class RiskCombinerTests
{
    private const long Amount = 20_000;
    private static readonly CostPolicy _policy = new CostOptions().ToPolicy(0, "GBP");

    private static readonly ServedModel _model = new(3, PlantedFraudModel.Create(
        10_000, above: 0.99, below: 0.001, new DateTimeOffset(2026, 3, 1, 0, 0, 0, TimeSpan.Zero)), "GBP");

    [Fact]
    public void A_reason_says_what_is_usual_and_adds_up_to_the_log_odds()
    {
        var predicted = Predict(Amount);
        var reason = Assert.Single(predicted.Reasons());

        Assert.Equal("200 GBP; usual here: 49.99 GBP.", reason.Text);
        Assert.Equal((20_000, 4_999), (reason.Value, reason.Threshold));
        var logOdds = Math.Log(predicted.Prediction.Score / (1 - predicted.Prediction.Score));
        Assert.Equal(logOdds - Math.Log(0.001 / 0.999), reason.Contribution!.Value, 9);
    }

    [Fact]
    public void A_feature_absent_from_the_vector_is_missing()
    {
        var predicted = _model.Assess(new Dictionary<string, double?>(), _policy, Amount);

        Assert.Equal(_model.Model.Score([float.NaN, float.NaN, float.NaN]), predicted.Prediction.Score);
        Assert.Equal([float.NaN, 2, float.NaN], _model.ToRow(new Dictionary<string, double?>
        {
            ["customer_payments_1d"] = 2,
            ["amount"] = null,
            ["of_a_later_release"] = 7,
        }));
    }

    private static Assessment Predict(long amount) =>
        _model.Assess(new Dictionary<string, double?> { ["amount"] = amount }, _policy, amount);
}
