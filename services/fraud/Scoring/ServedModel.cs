using Ecom.Algorithms.Fraud;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;

namespace Ecom.Fraud.Scoring;

/// <summary>A loaded model version that scores payments.</summary>
/// <param name="version">The version number.</param>
/// <param name="model">The trained model.</param>
/// <param name="currency">The shop's base currency, used for amounts in reasons.</param>
internal sealed class ServedModel(int version, FraudModel model, string currency)
{
    private const int MaxReasons = 4;
    private const double MinContribution = 0.05;

    // For each entity feature, the index of that entity's payment count. The count is missing if the payment has no
    // such entity.
    private readonly int[] _counts =
    [
        .. model.Names.Select(FeatureDescriptions.FindEntity).Select(entity => entity is null ? -1
            : model.Names.ToList().FindIndex(name => name.StartsWith($"{entity}_payments_", StringComparison.Ordinal))),
    ];

    // The first share of a feature's bins is that of the training payments without a value.
    private readonly bool _knowsAuthentication = model.Names.Zip(model.Reference.Features)
        .Any(feature => feature.First == PaymentVector.Authenticated && feature.Second.Shares[0] < 0.95);

    public int Version => version;

    public FraudModel Model => model;

    /// <summary>Scores a payment and computes the feature contributions in one pass.</summary>
    /// <param name="vector">
    /// The features by name. Model inputs that are not in the vector are treated as missing.
    /// </param>
    /// <param name="policy">The policy that turns the score into a decision.</param>
    /// <param name="amount">The amount in minor units of the base currency.</param>
    public Assessment Assess(IReadOnlyDictionary<string, double?> vector, CostPolicy policy, long amount)
    {
        var row = ToRow(vector);
        var contributions = new double[row.Length];
        var score = model.Explain(row, contributions);
        return new Assessment(
            new ModelPrediction
            {
                Version = version,
                Score = score,
                Anomaly = model.Anomaly(row),
                Decision = Decide(score, policy, amount, vector.GetValueOrDefault(PaymentVector.Authenticated) >= 1),
            },
            this,
            row,
            contributions);
    }

    /// <summary>Returns the vector's values in the order of the model's inputs.</summary>
    public float[] ToRow(IReadOnlyDictionary<string, double?> vector)
    {
        var row = new float[model.Names.Count];
        for (var at = 0; at < row.Length; at++)
        {
            row[at] = (float)(vector.GetValueOrDefault(model.Names[at]) ?? double.NaN);
        }

        return row;
    }

    /// <summary>Returns the features that raise the score most, largest contribution first.</summary>
    internal IReadOnlyList<FraudReason> GetReasons(float[] row, double[] contributions) =>
    [
        .. Enumerable.Range(0, row.Length)
            .Where(at => contributions[at] >= MinContribution)
            .OrderByDescending(at => contributions[at])
            .Select(at => CreateReason(at, row, contributions[at]))
            .DistinctBy(reason => reason.Text)
            .Take(MaxReasons),
    ];

    private FraudReason CreateReason(int at, float[] row, double contribution)
    {
        var (name, value) = (model.Names[at], (double)row[at]);
        var hasEntity = _counts[at] < 0 || !float.IsNaN(row[_counts[at]]);
        var typical = model.Reference.Features[at].Quantile(0.5);
        return new FraudReason
        {
            Code = ModelReasons.Prefix + name,
            Text = hasEntity
                ? FeatureDescriptions.Sentence(name, value, typical, currency)
                : FeatureDescriptions.DescribeMissing(FeatureDescriptions.FindEntity(name)!),
            Value = Finite(value),
            Threshold = Finite(typical),
            Contribution = contribution,
        };
    }

    // A model is overconfident about payments unlike its few examples, and cannot weigh a check that it has not seen.
    private FraudDecision Decide(double score, CostPolicy policy, long amount, bool isAuthenticated)
    {
        var isProven = model.TrainedOn.Frauds >= policy.MinFraudsToBlock;
        if (isAuthenticated && !policy.IsLegacy && !(isProven && _knowsAuthentication))
        {
            return FraudDecision.Allow;
        }

        var decision = policy.Decide(score, amount, isAuthenticated);
        return decision == FraudDecision.Block && !isProven ? FraudDecision.Review : decision;
    }

    // JSON has no NaN, so a missing value is reported as 0 and the text says that it is unknown.
    private static double Finite(double value) => double.IsFinite(value) ? value : 0;
}

/// <summary>A model's prediction for a payment, with its explanation.</summary>
internal sealed class Assessment(ModelPrediction prediction, ServedModel model, float[] row, double[] contributions)
{
    public ModelPrediction Prediction => prediction;

    /// <summary>Returns the reasons, strongest first.</summary>
    public IReadOnlyList<FraudReason> Reasons() => model.GetReasons(row, contributions);
}
