using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace Ecom.Api.Profiling;

/// <summary>A message to an audience, whose effect is measured against a control group.</summary>
public sealed record Campaign
{
    public const string Scheduled = "scheduled";
    public const string Finished = "finished";
    public const string Cancelled = "cancelled";

    /// <summary>The days after the window in which late orders and refunds still change the result.</summary>
    public const int SettlingDays = 30;

    public required Guid CampaignId { get; init; }

    public required string Name { get; init; }

    public required Guid AudienceId { get; init; }

    public required string AudienceName { get; init; }

    /// <summary>One of scheduled, running, finished and cancelled.</summary>
    public required string Status { get; init; }

    /// <summary>When the members are frozen and the window starts.</summary>
    public required DateTimeOffset SendAt { get; init; }

    /// <summary>When the window ends.</summary>
    public required DateTimeOffset EndsAt { get; init; }

    /// <summary>The length of the window in days.</summary>
    public double WindowDays => Math.Round((EndsAt - SendAt).TotalDays, 6);

    /// <summary>The share of the audience that is held out, from 0.01 to 0.5.</summary>
    public required double ControlShare { get; init; }

    /// <summary>Whether the audience was large enough when the campaign was saved.</summary>
    public required SizeCheck SizeCheck { get; init; }

    public required string CreatedBy { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public DateTimeOffset? CancelledAt { get; init; }

    /// <summary>When the control group was drawn. Until then it is null, and the members cannot be exported.</summary>
    public DateTimeOffset? FilledAt { get; init; }

    /// <summary>When the result was last computed.</summary>
    public DateTimeOffset? MeasuredAt { get; init; }

    /// <summary>Whether the result can no longer change. The members are then deleted.</summary>
    public bool IsFinal { get; init; }

    /// <summary>The comparison of both groups. Null before the first count, or if it was cancelled unsent.</summary>
    public CampaignResult? Result { get; init; }
}

/// <summary>A request to preview or save a campaign.</summary>
/// <example>
/// {"name": "Spring offer", "audienceId": "01a2c920-e3ff-742f-a0eb-5d53a0249902", "windowDays": 14,
///  "controlShare": 0.2}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record CampaignRequest
{
    public const double MinBuyerRate = 0.0001;
    public const double MaxBuyerRate = 0.99;

    /// <summary>The name, 1–100 characters. It is not required for a preview.</summary>
    public string? Name { get; init; }

    [Required]
    public Guid? AudienceId { get; init; }

    /// <summary>
    /// When you send the message, within the next year. Without an offset it is the shop's time. The default is now.
    /// </summary>
    public DateTime? SendAt { get; init; }

    /// <summary>The days after sending in which orders count, up to 90. 0.25 is six hours. The default is 14.</summary>
    public double WindowDays { get; init; } = 14;

    /// <summary>The share of the audience to hold out, from 0.01 to 0.5. The default is 0.1.</summary>
    public double ControlShare { get; init; } = 0.1;

    /// <summary>The relative rise in buyers to check the size for, from 0.01 to 10. The default is 0.2.</summary>
    public double ExpectedLift { get; init; } = 0.2;

    /// <summary>
    /// The share who would order in the window without the campaign, from 0.0001 to 0.99. By default it is estimated.
    /// </summary>
    public double? BuyerRate { get; init; }
}

/// <summary>Whether an audience is large enough to show a rise in buyers in four of five campaigns.</summary>
public sealed record SizeCheck
{
    /// <summary>The number of customers in both groups together.</summary>
    public required long Customers { get; init; }

    /// <summary>The share of them expected to order in the window without the campaign, from 0 to 1.</summary>
    public required double BuyerRate { get; init; }

    /// <summary>Where that share comes from: request, predictions, shop or default.</summary>
    public required string BuyerRateSource { get; init; }

    /// <summary>The relative rise in buyers that the campaign should be able to show. 0.2 is 20% more.</summary>
    public required double ExpectedLift { get; init; }

    /// <summary>The smallest relative rise in buyers that this audience can show. Null if it can show none.</summary>
    public required double? MinDetectableLift { get; init; }

    /// <summary>The number of customers needed to show the expected lift.</summary>
    public required long NeededCustomers { get; init; }

    public bool IsLargeEnough => Customers >= NeededCustomers;

    /// <summary>The advice in words.</summary>
    public required string Summary { get; init; }
}

/// <summary>What both groups of a campaign ordered in its window, and the difference.</summary>
public sealed record CampaignResult
{
    /// <summary>Everyone who was meant to get the message, whether or not it reached them.</summary>
    public required CampaignGroup Members { get; init; }

    public required CampaignGroup Control { get; init; }

    /// <summary>One of gain, loss, mixed, no_clear_effect and too_few. Null unless the campaign has finished.</summary>
    public string? Verdict { get; init; }

    /// <summary>The result in words.</summary>
    public required string Summary { get; init; }

    /// <summary>The extra buyers. Null until the window ends, or with too few customers or buyers.</summary>
    public CampaignGain? Buyers { get; init; }

    /// <summary>The extra net sales in minor units of the base currency. Null whenever buyers is.</summary>
    public CampaignGain? Sales { get; init; }
}

/// <summary>What a group ordered in the window.</summary>
/// <param name="Customers">The number of customers.</param>
/// <param name="Buyers">The number of them with an order that was not cancelled.</param>
/// <param name="BuyerRate">The share of buyers, from 0 to 1.</param>
/// <param name="Spent">Their orders less refunds and disputes, in minor units of the base currency.</param>
/// <param name="SpentEach">That amount per customer, in minor units.</param>
/// <param name="NetSales">What they spent without tax, shipping and gift cards, in minor units.</param>
public sealed record CampaignGroup(
    int Customers, int Buyers, double BuyerRate, long Spent, double SpentEach, long NetSales);

/// <summary>The difference between the members and the control group. A loss is negative.</summary>
public sealed record CampaignGain(GainEstimate PerMember, GainEstimate Total);

/// <summary>An estimate. The intervals of buyers and sales hold together with 95% confidence.</summary>
/// <param name="Value">The estimate, in buyers or minor units.</param>
/// <param name="Low">The lower bound of its interval.</param>
/// <param name="High">The upper bound of its interval.</param>
public sealed record GainEstimate(double Value, double Low, double High);
