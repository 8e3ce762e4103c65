using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rules;
using Ecom.ServiceDefaults.Cleaning;

namespace Ecom.Fraud.Lists;

/// <summary>A new list.</summary>
/// <example>
/// {"name": "blocked_devices", "entity": "device", "action": "Block", "description": "Devices used for fraud."}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ListRequest
{
    private const int LongestDescription = 500;

    /// <summary>The name by which rules refer to the list.</summary>
    [Required]
    public string? Name { get; init; }

    /// <summary>The kind of its values: a text that rules can name.</summary>
    [Required]
    public string? Entity { get; init; }

    /// <summary>What it does by itself to a payment of its entity; null: only rules look into it.</summary>
    public RuleAction? Action { get; init; }

    /// <summary>The purpose of the list, in at most 500 characters.</summary>
    [Required]
    public string? Description { get; init; }

    /// <summary>What is wrong, by field; empty if nothing.</summary>
    public Dictionary<string, string[]> Problems()
    {
        var problems = new Dictionary<string, string[]>();
        if (!RuleCode.IsRight(Name))
        {
            problems["name"] = [RuleCode.Wanted];
        }

        if (!PaymentFacts.TextNames.Contains(Entity))
        {
            problems["entity"] = [$"One of: {string.Join(", ", PaymentFacts.TextNames)}."];
        }

        if (Action is { } action && !Enum.IsDefined(action))
        {
            problems["action"] = ["Must be Review, Block or Allow, or absent."];
        }

        if (string.IsNullOrWhiteSpace(Description) || Description.Length > LongestDescription)
        {
            problems["description"] =
                [$"Required: what the list is for, at most {LongestDescription} characters."];
        }

        return problems;
    }
}

/// <summary>A value for a list.</summary>
/// <example>{"value": "device-1", "reason": "Used for card testing."}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ListEntryRequest
{
    /// <summary>
    /// The value in clear text; cards (fingerprint or number), addresses and e-mails are hashed at once.
    /// </summary>
    public string? Value { get; init => field = CleanText.Clean(value); }

    /// <summary>Or ingestion's keyed hash of it.</summary>
    public string? Hash { get; init => field = CleanText.Clean(value); }

    /// <summary>Why it is on the list.</summary>
    [Required]
    public string? Reason { get; init; }

    /// <summary>From when on it counts no more; null: never.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }
}
