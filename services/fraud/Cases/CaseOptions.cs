using Ecom.Contracts.Fraud;
using Ecom.Hosting.Settings;

namespace Ecom.Fraud.Cases;

/// <summary>The <c>Fraud:Cases</c> settings: the time allowed for closing a case of each severity.</summary>
internal sealed class CaseOptions
{
    /// <summary>The time in which a case of low severity is due.</summary>
    [DurationRange("00:01:00", "90.00:00:00")]
    public TimeSpan LowWithin { get; init; } = TimeSpan.FromDays(3);

    /// <summary>The time in which a case of medium severity is due.</summary>
    [DurationRange("00:01:00", "90.00:00:00")]
    public TimeSpan MediumWithin { get; init; } = TimeSpan.FromDays(1);

    /// <summary>The time in which a case of high severity is due.</summary>
    [DurationRange("00:01:00", "90.00:00:00")]
    public TimeSpan HighWithin { get; init; } = TimeSpan.FromHours(8);

    /// <summary>The time in which a case of critical severity is due.</summary>
    [DurationRange("00:01:00", "90.00:00:00")]
    public TimeSpan CriticalWithin { get; init; } = TimeSpan.FromHours(2);

    /// <summary>Returns the time allowed between opening and closing a case of the given severity.</summary>
    public TimeSpan Within(FraudSeverity severity) => severity switch
    {
        FraudSeverity.Low => LowWithin,
        FraudSeverity.Medium => MediumWithin,
        FraudSeverity.High => HighWithin,
        _ => CriticalWithin,
    };
}
