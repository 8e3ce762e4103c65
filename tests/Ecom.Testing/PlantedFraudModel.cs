using System.Security.Cryptography;
using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Fraud;

namespace Ecom.Testing;

/// <summary>
/// A fraud model that returns one probability above an amount threshold and another below it. It ignores its other
/// features.
/// </summary>
public static class PlantedFraudModel
{
    /// <summary>Gets the feature names. The first is the deciding one, and no payment has the last.</summary>
    public static IReadOnlyList<string> Names { get; } = ["amount", "customer_payments_1d", "of_another_release"];

    /// <summary>Creates the model.</summary>
    /// <param name="from">The threshold, in minor units.</param>
    /// <param name="above">The probability above the threshold, in (0, 1).</param>
    /// <param name="below">The probability for all other amounts, in (0, 1).</param>
    /// <param name="learntTo">The end of the training period.</param>
    /// <param name="usual">The reference amounts, or null for amounts around 5,000.</param>
    /// <param name="names">Three alternative feature names.</param>
    /// <param name="frauds">The number of frauds that it was trained on.</param>
    public static FraudModel Create(
        float from,
        double above,
        double below,
        DateTimeOffset learntTo,
        IReadOnlyList<float>? usual = null,
        IReadOnlyList<string>? names = null,
        int frauds = 500)
    {
        var trees = new TreeEnsemble(Names.Count, 0,
        [
            [
                new TreeNode(0, from, true, 1, LogOdds(below)),
                new TreeNode(-1, 0, false, 0, LogOdds(below)),
                new TreeNode(-1, 0, false, 0, LogOdds(above)),
            ],
        ]);
        usual ??= [.. Enumerable.Range(0, 1_000).Select(i => 4_500f + i)];
        var rows = usual.SelectMany((amount, i) => new[] { amount, i % 3, float.NaN }).ToArray();
        var calibration = new PlattCalibration(1, 0);
        return new FraudModel(
            names ?? Names,
            trees,
            calibration,
            FraudReference.Create(rows, trees, calibration),
            new TrainedOn(learntTo.AddDays(-100), learntTo, 10 * frauds, frauds),
            AnomalyModel.Fit(rows, Names.Count, [0, 1]));
    }

    /// <summary>Serializes a model to its file format.</summary>
    public static byte[] ToBytes(FraudModel model)
    {
        ArgumentNullException.ThrowIfNull(model);
        using var stream = new MemoryStream();
        model.Write(stream);
        return stream.ToArray();
    }

    /// <summary>The checksum of a file, as training announces it.</summary>
    public static string Sha256(byte[] artefact) => Convert.ToHexStringLower(SHA256.HashData(artefact));

    private static double LogOdds(double probability) => Math.Log(probability / (1 - probability));
}
