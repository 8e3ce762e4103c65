using Ecom.Algorithms.Fraud;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Features;

namespace Ecom.Fraud.Scoring;

/// <summary>A loaded model version that scores payments.</summary>
/// <param name="version">The version number.</param>
/// <param name="model">The trained model.</param>
/// <param name="currency">The shop's base currency, used for amounts in reasons.</param>
internal sealed class ServedModel(int version, FraudModel model, string currency)
{
    // The first share of a feature's bins is that of the training payments without a value.
    private readonly bool _knowsAuthentication = model.Names.Zip(model.Reference.Features)
        .Any(feature => feature.First == PaymentVector.Authenticated && feature.Second.Shares[0] < 0.95);

    public int Version => version;

    public FraudModel Model => model;

    public string Currency => currency;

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
            vector,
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

    // A model is overconfident about payments unlike its few examples, and cannot weigh a check that it has not seen.
    private FraudDecision Decide(double score, CostPolicy policy, long amount, bool isAuthenticated)
    {
        var isProven = model.TrainedOn.Frauds >= policy.MinFraudsToBlock;
        if (isAuthenticated && !(isProven && _knowsAuthentication))
        {
            return FraudDecision.Allow;
        }

        var decision = policy.Decide(score, amount, isAuthenticated);
        return decision == FraudDecision.Block && !isProven ? FraudDecision.Review : decision;
    }
}
