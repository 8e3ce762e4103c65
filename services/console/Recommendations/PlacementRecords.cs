using System.Text.Json.Serialization;

namespace Ecom.Console.Recommendations;

/// <summary>A place in the shop that shows recommendations.</summary>
public sealed record StoredPlacement(
    string Name, PlacementSettings Settings, string ChangedBy, DateTimeOffset ChangedAt)
{
    /// <summary>Whether its lists depend on the product of the page or the cart.</summary>
    public bool NeedsProduct => Settings.Filter?.Contains("page_", StringComparison.Ordinal) is true
        || Settings.Sources.Concat(Settings.Fallback).Any(source => source is "similar" or "bought-together");
}

/// <summary>How a placement is filled. Forms edit a copy.</summary>
public sealed record PlacementSettings
{
    public string[] Sources { get; set; } = ["personal", "session"];

    public string[] Fallback { get; set; } = ["popular"];

    public int Count { get; set; } = 10;

    public double Diversity { get; set; }

    public double Rotation { get; set; }

    public double Exploration { get; set; }

    public bool ExcludeBought { get; set; } = true;

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AllowRepeats { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Mix { get; set; }

    public bool ExcludeSeen { get; set; } = true;

    public bool Strict { get; set; } = true;

    public string? Filter { get; set; }

    public string[]? Attributes { get; set; }

    public string? Language { get; set; }

    /// <summary>The shop's own texts by language and reason.</summary>
    public Dictionary<string, Dictionary<string, string>>? ReasonTexts { get; set; }
}

/// <summary>What last week's click rate would have been with other settings.</summary>
public sealed record ClickEstimate(double LoggedClickRate, double ClickRate, double Low, double High);

/// <summary>The outcomes of one day's lists for a placement, model version and arm.</summary>
public sealed record PlacementDay(
    DateOnly Day, string Placement, long Answers, long Impressions, long Clicks, long Carts, long Orders,
    long NetSales);
