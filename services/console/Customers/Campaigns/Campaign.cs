using Ecom.Console.Components;

namespace Ecom.Console.Customers.Campaigns;

/// <summary>A campaign with its latest result.</summary>
public sealed record Campaign(
    Guid CampaignId,
    string Name,
    Guid AudienceId,
    string AudienceName,
    string Status,
    DateTimeOffset SendAt,
    DateTimeOffset EndsAt,
    double WindowDays,
    double ControlShare,
    SizeCheck SizeCheck,
    DateTimeOffset? FilledAt,
    DateTimeOffset? CancelledAt,
    DateTimeOffset? MeasuredAt,
    bool IsFinal,
    CampaignResult? Result)
{
    public bool IsScheduled => Status == "scheduled";

    public bool IsOpen => Status is "scheduled" or "running";

    public bool HasMembers => FilledAt is not null && CancelledAt is null && !IsFinal;

    public Tone Tone => Result?.Verdict switch
    {
        "gain" => Tone.Good,
        "loss" or "mixed" => Tone.Warning,
        _ => IsOpen ? Tone.Info : Tone.Neutral,
    };

    public string Outcome => Result?.Verdict == "too_few" ? "Too small" : Format.Words(Result?.Verdict ?? Status);
}

public sealed record SizeCheck(
    long Customers,
    double BuyerRate,
    string BuyerRateSource,
    double ExpectedLift,
    double? MinDetectableLift,
    long NeededCustomers,
    bool IsLargeEnough,
    string Summary);

public sealed record CampaignResult(
    CampaignGroup Members,
    CampaignGroup Control,
    string? Verdict,
    string Summary,
    CampaignGain? Buyers,
    CampaignGain? Sales);

public sealed record CampaignGroup(
    string? Name, int Customers, int Buyers, double BuyerRate, long NetSales);

public sealed record CampaignGain(GainEstimate PerMember, GainEstimate Total);

public sealed record GainEstimate(double Value, double Low, double High);
