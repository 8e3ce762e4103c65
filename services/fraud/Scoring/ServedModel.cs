using Ecom.Algorithms.Fraud;
using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Scoring;

/// <summary>A version of the model, ready to be asked.</summary>
/// <param name="version">Its number.</param>
/// <param name="model">What was learnt.</param>
/// <param name="currency">The shop's base currency, in which reasons name amounts.</param>
internal sealed class ServedModel(int version, FraudModel model, string currency)
{
    private const int MostReasons = 4;
    private const double LeastContribution = 0.05;

    // For each feature of an entity, where its payments are counted: nothing is, if a payment names no such entity.
    private readonly int[] _counts =
    [
        .. model.Names.Select(FeatureWords.EntityOf).Select(entity => entity is null ? -1
            : model.Names.ToList().FindIndex(name => name.StartsWith($"{entity}_payments_", StringComparison.Ordinal))),
    ];

    public int Version => version;

    public FraudModel Model => model;

    /// <summary>What it says of a payment, with what made it say so, in one walk.</summary>
    /// <param name="vector">Numbers by name; what the model knows and the vector lacks is missing.</param>
    /// <param name="policy">Decides by the score.</param>
    /// <param name="amount">Minor units of the base currency.</param>
    public Assessment Assess(IReadOnlyDictionary<string, double?> vector, CostPolicy policy, long amount)
    {
        var row = RowOf(vector);
        var contributions = new double[row.Length];
        var score = model.Explain(row, contributions);
        return new Assessment(
            new ModelOpinion
            {
                Version = version,
                Score = score,
                Anomaly = model.Anomaly(row),
                Decision = policy.Decide(score, amount),
            },
            this,
            row,
            contributions);
    }

    /// <summary>The values of a vector in the order in which the model was taught.</summary>
    public float[] RowOf(IReadOnlyDictionary<string, double?> vector)
    {
        var row = new float[model.Names.Count];
        for (var at = 0; at < row.Length; at++)
        {
            row[at] = (float)(vector.GetValueOrDefault(model.Names[at]) ?? double.NaN);
        }

        return row;
    }

    /// <summary>What an assessment rests on most, the greatest part first; only what speaks for fraud.</summary>
    internal IReadOnlyList<FraudReason> ReasonsOf(float[] row, double[] contributions) =>
    [
        .. Enumerable.Range(0, row.Length)
            .Where(at => contributions[at] >= LeastContribution)
            .OrderByDescending(at => contributions[at])
            .Select(at => ReasonOf(at, row, contributions[at]))
            .DistinctBy(reason => reason.Text)
            .Take(MostReasons),
    ];

    private FraudReason ReasonOf(int at, float[] row, double contribution)
    {
        var (name, value) = (model.Names[at], (double)row[at]);
        var isNamed = _counts[at] < 0 || !float.IsNaN(row[_counts[at]]);
        var typical = model.Reference.Features[at].Quantile(0.5);
        return new FraudReason
        {
            Code = ModelReasons.Prefix + name,
            Text = isNamed
                ? FeatureWords.Sentence(name, value, typical, currency)
                : FeatureWords.Unnamed(FeatureWords.EntityOf(name)!),
            Value = Finite(value),
            Threshold = Finite(typical),
            Contribution = contribution,
        };
    }

    // JSON has no NaN: what is missing says 0, and the text says that it is unknown.
    private static double Finite(double value) => double.IsFinite(value) ? value : 0;
}

/// <summary>What a model says of a payment, and why.</summary>
internal sealed class Assessment(ModelOpinion opinion, ServedModel model, float[] row, double[] contributions)
{
    public ModelOpinion Opinion => opinion;

    /// <summary>Reasons, strongest first.</summary>
    public IReadOnlyList<FraudReason> Reasons() => model.ReasonsOf(row, contributions);
}
