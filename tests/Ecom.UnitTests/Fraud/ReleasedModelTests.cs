using System.IO.Compression;
using Ecom.Algorithms.Fraud;
using Ecom.Fraud.Features;
using Ecom.Fraud.Scoring;

namespace Ecom.UnitTests.Fraud;

/// <summary>
/// The file holds thirty trees that the first release trained on synthetic payments, using all its features. The
/// expected values are that release's output.
/// </summary>
public sealed class ReleasedModelTests
{
    private static readonly FraudModel _model = Read();

    [Theory]
    [InlineData(25_000, 1, null, 0.7726885640491978, 0.514, "model:amount", 1.89302697895658)]
    [InlineData(25_000, 1, 1.0, 0.010018785701266785, 0.514, "model:amount", 1.8648848936202136)]
    [InlineData(900, 7, 1.0, 0.6177445081789896, 0.991, "model:card_payments_1h", 1.9095303489793571)]
    public void It_is_served_with_the_scores_and_reasons_of_its_release(
        long amount, int payments, double? overMean, double score, double anomaly, string reason, double contribution)
    {
        var vector = new Dictionary<string, double?>
        {
            ["amount"] = amount,
            ["card_payments_1h"] = payments,
            ["amount_over_customer_mean"] = overMean,
        };

        var assessment = new ServedModel(1, _model, "GBP").Assess(vector, new CostOptions().ToPolicy(0, "GBP"), amount);

        Assert.Equal(score, assessment.Prediction.Score, 1e-12);
        Assert.Equal(anomaly, assessment.Prediction.Anomaly);
        Assert.Equal(reason, assessment.Reasons()[0].Code);
        Assert.Equal(contribution, assessment.Reasons()[0].Contribution!.Value, 1e-12);
    }

    // A removed feature would silently be served as missing.
    [Fact]
    public void Payments_still_have_every_feature_that_it_knows() =>
        Assert.Empty(_model.Names.Except(PaymentVector.Names));

    private static FraudModel Read()
    {
        using var file = File.OpenRead(
            Path.Combine(Repository.Root, "tests", "Ecom.UnitTests", "Fraud", "released-model.bin.gz"));
        using var unpacked = new GZipStream(file, CompressionMode.Decompress);
        return FraudModel.Read(unpacked);
    }
}
