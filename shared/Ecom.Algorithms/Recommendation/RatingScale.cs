namespace Ecom.Algorithms.Recommendation;

/// <summary>Standardises ratings, and converts scores back to the rating range.</summary>
internal readonly record struct RatingScale(float Mean, float Deviation, float Min, float Max)
{
    public static RatingScale Fit(float[] values)
    {
        if (values.Length == 0)
        {
            return new RatingScale(0, 1, 0, 0);
        }

        var mean = values.Sum(value => (double)value) / values.Length;
        var deviation = Math.Sqrt(values.Sum(value => Math.Pow(value - mean, 2)) / values.Length);
        return new RatingScale((float)mean, deviation > 0 ? (float)deviation : 1, values.Min(), values.Max());
    }

    public float Apply(float value) => (value - Mean) / Deviation;

    public float Restore(float score) => Math.Clamp(Mean + (Deviation * score), Min, Max);
}
