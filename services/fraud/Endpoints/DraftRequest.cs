using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Fraud.Rules;

namespace Ecom.Fraud.Endpoints;

/// <summary>A draft.</summary>
/// <example>
/// {"code": "large_foreign_card", "when": "amount >= 100000 and card_country != billing_country", "weight": 0.4,
///  "action": "Review", "text": "A large payment with a foreign card."}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record DraftRequest
{
    /// <summary>The text form; or give <see cref="Expression"/>.</summary>
    public string? When { get; init; }

    /// <summary>The JSON form; or give <see cref="When"/>.</summary>
    public JsonElement? Expression { get; init; }

    /// <summary>The rule; a new name makes a new rule.</summary>
    [Required]
    public string? Code { get; init; }

    /// <summary>How much suspicion it adds, from 0 to 1.</summary>
    public double Weight { get; init; }

    /// <summary>What it does besides. Default: nothing, the score decides.</summary>
    public RuleAction Action { get; init; }

    /// <summary>One sentence for people.</summary>
    [Required]
    public string? Text { get; init; }

    /// <summary>Why there is this version.</summary>
    public string? Note { get; init; }
}
