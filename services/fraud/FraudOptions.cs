using System.ComponentModel.DataAnnotations;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Cases;
using Ecom.Fraud.Clearances;
using Ecom.Fraud.Privacy;
using Ecom.Fraud.Rings;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Webhooks;
using Microsoft.Extensions.Options;

namespace Ecom.Fraud;

/// <summary>The <c>Fraud</c> settings, which are validated at startup.</summary>
internal sealed class FraudOptions
{
    public const string Section = "Fraud";

    /// <summary>
    /// The rules by code, applied at startup. They override or extend the default rules:
    /// <c>Fraud:Rules:order_at_night:Points</c> changes points, and <c>Fraud:Rules:order_at_night:Enabled</c> turns a
    /// rule off. A rule that the fraud team has activated or retired is not changed.
    /// </summary>
    public Dictionary<string, RuleOptions> Rules { get; init; } = DefaultRules.Create();

    /// <summary>The minimum score at which a payment is sent to review. The default is 0.5.</summary>
    public double ReviewAt { get; init; } = 0.5;

    /// <summary>
    /// The minimum weight at which a single rule blocks a payment, regardless of its action. The default is 0.9.
    /// </summary>
    public double BlockAt { get; init; } = 0.9;

    /// <summary>
    /// Whether an assessment fails with 503 while Redis is unavailable. By default it returns a degraded decision.
    /// </summary>
    public bool RequireRedis { get; init; }

    /// <summary>
    /// Whether it takes two people to retire or roll back an active rule, and to list a value that can let payments
    /// pass. The default is false.
    /// </summary>
    public bool RequireSecondPerson { get; init; }

    /// <summary>How long an assessment waits for Redis before it goes on without it. The default is 1 second.</summary>
    [Range(typeof(TimeSpan), "00:00:00.010", "00:01:00")]
    public TimeSpan RedisTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Payments that are older than this on arrival raise no alert. The default is 30 days.</summary>
    [Range(typeof(TimeSpan), "01:00:00", "365.00:00:00")]
    public TimeSpan LateAfter { get; init; } = TimeSpan.FromDays(30);

    /// <summary>
    /// An imported history is processed once no message of it has arrived for this long. The default is 1.5 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "01:00:00")]
    public TimeSpan ImportPause { get; init; } = TimeSpan.FromSeconds(1.5);

    /// <summary>
    /// How long an imported message waits for earlier ones while more keep arriving. The default is 5 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "1.00:00:00")]
    public TimeSpan ImportWait { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The time after which an undisputed payment is labelled as genuine. The default is 30 days.</summary>
    [Range(typeof(TimeSpan), "01:00:00", "365.00:00:00")]
    public TimeSpan LabelMaturity { get; init; } = TimeSpan.FromDays(30);

    /// <summary>
    /// A file with one <c>code,latitude,longitude</c> line per country, such as <c>GB,54.0,-2.5</c>, used to detect
    /// impossible travel. By default there is no file and travel is not checked.
    /// </summary>
    public string? Countries { get; init; }

    /// <summary>The settings for grouping alerts and for their severity.</summary>
    [ValidateObjectMembers]
    public AlertOptions Alerts { get; init; } = new();

    /// <summary>The settings for linking customers into rings.</summary>
    [ValidateObjectMembers]
    public RingOptions Rings { get; init; } = new();

    /// <summary>The deadlines for closing cases.</summary>
    [ValidateObjectMembers]
    public CaseOptions Cases { get; init; } = new();

    /// <summary>The limits of clearances.</summary>
    [ValidateObjectMembers]
    public ClearanceOptions Clearances { get; init; } = new();

    /// <summary>What is kept of an erased person's confirmed frauds.</summary>
    [ValidateObjectMembers]
    public LegalHoldOptions LegalHold { get; init; } = new();

    /// <summary>The costs of wrong decisions.</summary>
    [ValidateObjectMembers]
    public CostOptions Costs { get; init; } = new();

    /// <summary>The settings for monitoring and suspending the model.</summary>
    [ValidateObjectMembers]
    public ModelOptions Model { get; init; } = new();

    /// <summary>The allowed webhook destinations.</summary>
    public WebhookOptions Webhooks { get; init; } = new();

    /// <summary>The ISO 4217 code of the shop's base currency. The default is <c>Shop:BaseCurrency</c>.</summary>
    [RegularExpression("^[A-Z]{3}$")]
    public string? BaseCurrency { get; init; }
}
