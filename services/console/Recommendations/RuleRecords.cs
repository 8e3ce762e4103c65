using System.Text.Json.Serialization;

namespace Ecom.Console.Recommendations;

/// <summary>A merchandising rule with its state: draft, active or retired.</summary>
public sealed record Rule(long Number, string State, RulePlan Plan)
{
    public bool AppliesTo(string placement) => Plan.Placements is [] || Plan.Placements.Contains(placement);

    public string GetState(DateTimeOffset now) => State == "active" && Plan.ExpiresAt <= now ? "expired" : State;
}

/// <summary>What a rule does. Forms edit a copy.</summary>
public sealed record RulePlan
{
    private const int DefaultDays = 30;

    public string Title { get; set; } = "";

    public string Owner { get; set; } = "";

    public DateTimeOffset? ExpiresAt { get; set; }

    public int Priority { get; set; }

    public string[] Placements { get; set; } = [];

    public RuleCondition When { get; set; } = new();

    public int? Pin { get; set; }

    public double? Boost { get; set; }

    public bool? Exclude { get; set; }

    public double? Promote { get; set; }

    /// <summary>The name of the rule's one effect. Setting it chooses a typical strength.</summary>
    [JsonIgnore]
    public string Effect
    {
        get => Pin is not null ? "pin" : Boost is not null ? "boost" : Promote is not null ? "promote" : "exclude";
        set
        {
            Pin = value == "pin" ? 1 : null;
            Boost = value == "boost" ? 3 : null;
            Promote = value == "promote" ? 0.3 : null;
            Exclude = value == "exclude" ? true : null;
        }
    }

    public static RulePlan Create(string effect, string placement, string owner, Format format) => new()
    {
        Effect = effect,
        Placements = [placement],
        Owner = owner,
        ExpiresAt = format.GetStart(format.Today.AddDays(DefaultDays)),
    };

    public RulePlan Copy() => this with { When = When with { } };
}

/// <summary>The products and visitors that a rule applies to. Prices are in minor units.</summary>
public sealed record RuleCondition
{
    public string[] Products { get; set; } = [];

    public string[] Brands { get; set; } = [];

    public string[] Categories { get; set; } = [];

    public long? PriceFrom { get; set; }

    public long? PriceTo { get; set; }

    public int? StockFrom { get; set; }

    public int? StockTo { get; set; }

    public string? Visitor { get; set => field = value is "" ? null : value; }
}

/// <summary>What a rule would have changed in last week's lists.</summary>
public sealed record RuleSimulation(
    int Answers, int Changed, int ClicksLost, ProductCount[] Gained, ProductCount[] Lost, string[] Conflicts);

public sealed record ProductCount(string ProductId, int Answers);
