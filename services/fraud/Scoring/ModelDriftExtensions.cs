using Ecom.Algorithms.Fraud;

namespace Ecom.Fraud.Scoring;

/// <summary>Measures a model's drift, and judges it.</summary>
internal static class ModelDriftExtensions
{
    // The population stability index of the scores, minus the value expected by chance, at which the drift alarm is
    // raised. The model is suspended only if inputs are also missing.
    private const double SuspendAt = 0.25;

    private const int MaxFeatures = 10;

    // An input is missing if it was nearly always present in training and is nearly always absent now.
    private const double MaxMissingInTraining = 0.01;
    private const double MinMissingNow = 0.9;

    // The mean rank among the training scores from which scores count as elevated. Unchanged scores have 0.5.
    private const double ElevatedRank = 0.6;

    extension(ModelDrift drift)
    {
        /// <summary>
        /// Returns the bin of each feature, then the bin of the score with typical values for missing inputs, then the
        /// bin of the actual score. The payment is scored again because the version may be suspended.
        /// </summary>
        public static byte[] GetBins(ServedModel served, IReadOnlyDictionary<string, double?> vector)
        {
            var (reference, row) = (served.Model.Reference, served.ToRow(vector));
            var bins = new byte[row.Length + 2];
            bins[^1] = checked((byte)reference.Score.FindBin(served.Model.Score(row)));
            var isImputed = false;
            for (var at = 0; at < row.Length; at++)
            {
                bins[at] = checked((byte)reference.Features[at].FindBin(row[at]));
                if (float.IsNaN(row[at]) && IsExpected(reference.Features[at]))
                {
                    (row[at], isImputed) = ((float)reference.Features[at].Quantile(0.5), true);
                }
            }

            bins[^2] = isImputed ? checked((byte)reference.Score.FindBin(served.Model.Score(row))) : bins[^1];
            return bins;
        }

        /// <summary>Computes the drift of a sample in which each payment is given by its <c>GetBins</c>.</summary>
        public static ModelDrift Compute(ServedModel served, IReadOnlyCollection<byte[]> sample, DateTimeOffset now)
        {
            var (model, reference, payments) = (served.Model, served.Model.Reference, sample.Count);
            var features = reference.Features.Select(bins => new long[bins.Count]).ToArray();
            var scores = new long[reference.Score.Count];
            foreach (var bins in sample)
            {
                scores[bins[^1]]++;
                for (var at = 0; at < features.Length; at++)
                {
                    features[at][bins[at]]++;
                }
            }

            return new ModelDrift
            {
                Payments = payments,
                Score = payments == 0 ? 0 : reference.Score.Psi(scores),
                Chance = payments == 0 ? 0 : (reference.Score.Count - 1.0) / payments,
                Features = payments == 0 ? [] :
                [
                    .. model.Names
                        .Select((name, at) => new FeatureDrift(name, reference.Features[at].Psi(features[at])))
                        .OrderByDescending(feature => feature.Index)
                        .Take(MaxFeatures),
                ],
                BrokenInputs = payments == 0 || sample.Average(bins => Rank(reference.Score, bins[^2])) >= ElevatedRank
                    ? []
                    : [.. model.Names.Where((_, at) =>
                        IsExpected(reference.Features[at]) && features[at][0] >= MinMissingNow * payments)],
                MeasuredAt = now,
            };
        }

        /// <summary>Sets <c>Alarm</c> if the scores have shifted.</summary>
        /// <param name="options">The limits.</param>
        /// <param name="wasRaised">Whether the last check had an alarm. It ends only below half the limit.</param>
        public ModelDrift WithAlarm(ModelOptions options, bool wasRaised)
        {
            var hasEnoughPayments = drift.Payments >= options.MinDriftPayments;
            var limit = SuspendAt / (wasRaised ? 2 : 1);
            var hasShifted = hasEnoughPayments && drift.Score - drift.Chance >= limit;
            var alarm = $"The scores of the newest {drift.Payments} payments are spread differently than "
                + FormattableString.Invariant($"in training: stability index {drift.Score:0.00}. Most changed: ")
                + string.Join(", ", drift.Features.Take(3).Select(feature => feature.Name)) + ".";
            return drift with
            {
                Threshold = hasEnoughPayments ? drift.Chance + limit : null,
                Alarm = hasShifted ? alarm : null,
            };
        }

        /// <summary>
        /// Returns the reason to suspend the version, or null. A shift alone is not a reason, because attacks cause
        /// shifts too.
        /// </summary>
        public string? GetSuspensionReason(ServedModel served, ModelOptions options)
        {
            if (drift.MeasuredAt - served.Model.TrainedOn.To is var age && age > options.MaxAge)
            {
                return FormattableString.Invariant(
                    $"Version {served.Version} learnt from payments that are at least {age.TotalDays:0} days old.");
            }

            return drift.Alarm is not null && drift.BrokenInputs.Count > 0
                ? $"Inputs of the model are missing: {string.Join(", ", drift.BrokenInputs.Take(3))}. {drift.Alarm}"
                : null;
        }
    }

    private static bool IsExpected(ReferenceBins feature) => feature.Shares[0] <= MaxMissingInTraining;

    private static double Rank(ReferenceBins reference, int bin)
    {
        var rank = reference.Shares[bin] / 2;
        foreach (var share in reference.Shares[..bin])
        {
            rank += share;
        }

        return rank;
    }
}
