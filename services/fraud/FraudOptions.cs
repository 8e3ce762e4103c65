using System.ComponentModel.DataAnnotations;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Cases;
using Ecom.Fraud.Clearances;
using Ecom.Fraud.Privacy;
using Ecom.Fraud.Rings;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Hosting.Settings;
using Ecom.Webhooks;
using Microsoft.Extensions.Options;

namespace Ecom.Fraud;

/// <summary>The <c>Fraud</c> settings, which are validated at startup.</summary>
internal sealed class FraudOptions
{
    public const string Section = "Fraud";

    /// <summary>
    /// Rules by code, each with <c>When</c>, <c>Points</c> or <c>Weight</c>, <c>Group</c>, <c>Action</c>,
    /// <c>Text</c> and <c>Enabled</c>. For example, <c>Fraud:Rules:order_at_night:Enabled=false</c> turns a rule off.
    /// Once your team has changed a rule, this setting only drafts versions of it. The default is the built-in set.
    /// </summary>
    public Dictionary<string, RuleOptions> Rules { get; init; } = DefaultRules.Create();

    /// <summary>The score from which a payment is held for review.</summary>
    public double ReviewAt { get; init; } = 0.5;

    /// <summary>The weight from which a single rule blocks a payment, whatever its action.</summary>
    public double BlockAt { get; init; } = 0.9;

    /// <summary>
    /// Whether it takes two people to retire or roll back an active rule, and to list a value that can let payments
    /// pass.
    /// </summary>
    public bool RequireSecondPerson { get; init; }

    /// <summary>
    /// How long an assessment waits for Redis before it goes on without it. Later ones don't wait until Redis responds
    /// again.
    /// </summary>
    [DurationRange("00:00:00.010", "00:01:00")]
    public TimeSpan RedisTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>A payment that is older than this when it arrives raises no alert.</summary>
    [DurationRange("01:00:00", "365.00:00:00")]
    public TimeSpan LateAfter { get; init; } = TimeSpan.FromDays(30);

    /// <summary>How long an imported message waits for earlier ones while more keep arriving.</summary>
    [DurationRange("00:00:00", "1.00:00:00")]
    public TimeSpan ImportWait { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The time after which an undisputed payment counts as genuine.</summary>
    [DurationRange("01:00:00", "365.00:00:00")]
    public TimeSpan LabelMaturity { get; init; } = TimeSpan.FromDays(30);

    /// <summary>
    /// A file with lines such as <c>GB,54.0,-2.5</c> (code, latitude, longitude), which rules on impossible travel
    /// need.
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

    /// <summary>Overrides <c>Shop:BaseCurrency</c> for this service. The default is the shop's.</summary>
    [RegularExpression("^[A-Z]{3}$")]
    public string? BaseCurrency { get; init; }
}
