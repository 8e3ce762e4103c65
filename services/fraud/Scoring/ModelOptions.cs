using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Settings;

namespace Ecom.Fraud.Scoring;

/// <summary>
/// The <c>Fraud:Model</c> settings, which control when the model is suspended and only rules are used.
/// </summary>
internal sealed class ModelOptions
{
    /// <summary>The number of recent payments compared with the training data. Each uses 300 bytes.</summary>
    [Range(100, 1_000_000)]
    public int DriftPayments { get; init; } = 10_000;

    /// <summary>The minimum number of payments since the model was promoted before drift is reported.</summary>
    [Range(50, 1_000_000)]
    public int MinDriftPayments { get; init; } = 1_000;

    /// <summary>
    /// A model is suspended when its latest training payment is older than this. Allow for labels taking weeks to
    /// arrive.
    /// </summary>
    [DurationRange("1.00:00:00", "3650.00:00:00")]
    public TimeSpan MaxAge { get; init; } = TimeSpan.FromDays(90);

    /// <summary>
    /// How often drift and quality are checked. The review price is updated at most every ten minutes.
    /// </summary>
    [DurationRange("00:00:00.100", "1.00:00:00")]
    public TimeSpan CheckInterval { get; init; } = TimeSpan.FromMinutes(1);
}
