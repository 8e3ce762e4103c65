using Ecom.Algorithms.Classification;

namespace Ecom.Algorithms.Fraud;

/// <summary>The feature and score distributions of the most recent training payments, used to detect drift.</summary>
/// <param name="Features">Bins of each feature, in the order of a vector.</param>
/// <param name="Score">Bins of the calibrated score.</param>
public sealed record FraudReference(IReadOnlyList<ReferenceBins> Features, ReferenceBins Score)
{
    /// <summary>Bins the features and calibrated scores of payments.</summary>
    /// <param name="rows">
    /// The features of the most recent training payments, in row-major order; at least one row.
    /// </param>
    /// <param name="margins">The model.</param>
    /// <param name="calibration">From margin to probability.</param>
    public static FraudReference Create(
        ReadOnlySpan<float> rows, IMarginModel margins, PlattCalibration calibration)
    {
        var width = margins.Features;
        var values = new double[rows.Length / width];
        var features = new ReferenceBins[width];
        for (var feature = 0; feature < width; feature++)
        {
            for (var row = 0; row < values.Length; row++)
            {
                values[row] = rows[(row * width) + feature];
            }

            features[feature] = ReferenceBins.Create(values);
        }

        for (var row = 0; row < values.Length; row++)
        {
            values[row] = calibration.Probability(margins.Margin(rows.Slice(row * width, width)));
        }

        return new FraudReference(features, ReferenceBins.Create(values));
    }
}

/// <summary>A summary of a model's training payments.</summary>
/// <param name="From">Time of the first, to the millisecond.</param>
/// <param name="To">Time of the last, to the millisecond.</param>
/// <param name="Rows">The number of payments.</param>
/// <param name="Frauds">How many of them were known to be fraud.</param>
public sealed record TrainedOn(DateTimeOffset From, DateTimeOffset To, long Rows, long Frauds);
