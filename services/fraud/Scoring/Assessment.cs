using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;

namespace Ecom.Fraud.Scoring;

/// <summary>A model's prediction for a payment, with its explanation.</summary>
/// <param name="prediction">The prediction.</param>
/// <param name="served">The model.</param>
/// <param name="vector">The payment's features.</param>
/// <param name="contributions">What each of the model's inputs added to the log-odds.</param>
internal sealed class Assessment(
    ModelPrediction prediction, ServedModel served, IReadOnlyDictionary<string, double?> vector, double[] contributions)
{
    /// <summary>The code of the reason that is given when no fact stands out.</summary>
    public const string OverallCode = ModelReasons.Prefix + "score";

    private const int MaxReasons = 4;
    private const double MinContribution = 0.25;

    // A value stands out if it differs from the median by this factor and few training payments went further.
    private const double MinFactor = 1.5;
    private const double MaxTailShare = 0.2;
    private const double RareScore = 2;

    // An age or a record stands out below this share of the median.
    private const double MaxFamiliarity = 0.1;

    // Many unrelated customers share these, so their plain counts mostly measure popularity.
    private static readonly string[] _crowds = ["email_domain_", "network_", "card_range_", "shop_"];

    // Ages in days are 0 for every newcomer, and many shops send payments without orders.
    private static readonly string[] _incidental =
    [
        "is_weekend", "hour_of_day", "card_is_debit", "ring_age", "_partial", "_repeated", "_authenticated_share",
        "_days", "_since_first_order_365d",
    ];

    public ModelPrediction Prediction => prediction;

    private FraudReason Overall => new()
    {
        Code = OverallCode,
        Text = "The model stopped this payment for many small signs. None of them stands out.",
        Value = prediction.Score,
        Threshold = 0,
    };

    /// <summary>Returns at least one reason, and at most one for each fact, strongest first.</summary>
    /// <param name="named">The features that the rules' reasons already report.</param>
    public IReadOnlyList<FraudReason> Reasons(params IEnumerable<string> named) =>
    [
        .. Enumerable.Range(0, contributions.Length)
            .Where(at => contributions[at] >= MinContribution && StandsOut(at))
            .OrderByDescending(at => contributions[at])
            .ExceptBy(named.Select(ReasonTopics.Find), at => ReasonTopics.Find(served.Model.Names[at]))
            .Select(CreateReason)
            .DistinctBy(reason => reason.Text)
            .Take(MaxReasons)
            .DefaultIfEmpty(Overall),
    ];

    /// <summary>Computes a stored reason again, whether or not this release would select it.</summary>
    public FraudReason Recompute(FraudReason stored) =>
        served.Model.Names.ToList().IndexOf(ModelReasons.GetFeature(stored)) is >= 0 and var at
            ? CreateReason(at)
            : Overall;

    private bool StandsOut(int at)
    {
        var (name, bins) = (served.Model.Names[at], served.Model.Reference.Features[at]);
        var (value, usual, topic) = (Read(name), bins.Quantile(0.5), ReasonTopics.Find(name));
        if (name.EndsWith("_unusual", StringComparison.Ordinal))
        {
            // Other buyers' gift cards say nothing about an order without any.
            return value >= RareScore && (name != "shop_gift_payments_unusual" || Read("gift_card_share") > 0);
        }

        if (_incidental.Any(part => name.EndsWith(part, StringComparison.Ordinal))
            || _crowds.Any(crowd => name.StartsWith(crowd, StringComparison.Ordinal)))
        {
            return name == "email_domain_frauds_30d" && ExceedsChance(value, Read("email_domain_payments_30d"));
        }

        if (double.IsNaN(value))
        {
            var isFirst = topic == ReasonTopics.Familiarity && name.Contains("since_first", StringComparison.Ordinal);
            return bins.Shares[0] < 0.5 && (isFirst || FindMissingEntity(name) is not null);
        }

        if (FeatureDescriptions.Describe(name, served.Currency).Unit == "0 or 1")
        {
            return value != usual && value == (name == PaymentVector.Authenticated ? 0 : 1);
        }

        if (topic == ReasonTopics.Familiarity)
        {
            return value < MaxFamiliarity * usual;
        }

        // A count or ratio of 1 is ordinary, whatever the median.
        var isRatio = name.Contains("_over_", StringComparison.Ordinal);
        usual = isRatio || topic == ReasonTopics.Volume ? Math.Max(1, usual) : usual;
        var tail = bins.Shares[(bins.FindBin(value) + 1)..].ToArray().Sum();
        return topic == ReasonTopics.KnownFraud
            ? value > 0
            : value > 0 && value >= MinFactor * usual && tail <= MaxTailShare;
    }

    // Frauds come in bursts, so the limit is three standard deviations above twice the shop's fraud rate.
    private bool ExceedsChance(double frauds, double payments)
    {
        var expected = 2 * payments * served.Model.TrainedOn.Frauds / served.Model.TrainedOn.Rows;
        return frauds > expected + (3 * Math.Sqrt(expected)) + 1;
    }

    private FraudReason CreateReason(int at)
    {
        var name = served.Model.Names[at];
        var (value, usual) = (Read(name), served.Model.Reference.Features[at].Quantile(0.5));
        return new FraudReason
        {
            Code = ModelReasons.Prefix + name,
            Text = double.IsNaN(value) && FindMissingEntity(name) is { } entity
                ? FeatureDescriptions.DescribeMissing(entity)
                : SignalDescriptions.Explain(name, vector)
                    ?? FeatureDescriptions.Sentence(name, value, usual, served.Currency),
            Value = Finite(value),
            Threshold = Finite(usual),
            Contribution = contributions[at],
        };
    }

    // An entity's count of payments is missing only if the payment has no such entity.
    private string? FindMissingEntity(string feature) =>
        FeatureDescriptions.FindEntity(feature) is { } entity
        && served.Model.Names.FirstOrDefault(name => name.StartsWith($"{entity}_payments_", StringComparison.Ordinal))
            is { } count
        && double.IsNaN(Read(count)) ? entity : null;

    // The model reads single-precision values.
    private double Read(string name) => (float)(vector.GetValueOrDefault(name) ?? double.NaN);

    // JSON has no NaN, so a missing value is reported as 0 and the text says that it is unknown.
    private static double Finite(double value) => double.IsFinite(value) ? value : 0;
}
