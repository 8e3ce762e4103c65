using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Fraud.Api;
using Ecom.Fraud.Decisions;
using Ecom.Shops.Cleaning;

namespace Ecom.Fraud.Lists;

/// <summary>A request to create a list.</summary>
/// <example>
/// {"name": "blocked_devices", "entity": "device", "action": "Block", "description": "Devices used for fraud."}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ListRequest
{
    private const int MaxDescriptionLength = 500;

    /// <summary>The name by which rules refer to the list.</summary>
    [Required]
    public string? Name { get; init; }

    /// <summary>The kind of value on the list: the name of a text feature, such as card, device or email.</summary>
    [Required]
    public string? Entity { get; init; }

    /// <summary>The action applied to a payment with a listed value. Null if only rules use the list.</summary>
    public RuleAction? Action { get; init; }

    /// <summary>The purpose of the list, in at most 500 characters.</summary>
    [Required]
    public string? Description { get; init; }

    /// <summary>Returns the validation errors by field. Empty if the request is valid.</summary>
    public Dictionary<string, string[]> Validate()
    {
        var problems = new Dictionary<string, string[]>();
        if (!RuleCode.IsValid(Name))
        {
            problems["name"] = [RuleCode.Requirement];
        }

        if (!PaymentFacts.TextNames.Contains(Entity))
        {
            problems["entity"] = [$"One of: {string.Join(", ", PaymentFacts.TextNames)}."];
        }

        if (Action is { } action && !Enum.IsDefined(action))
        {
            problems["action"] = ["Must be Review, Block or Allow, or absent."];
        }

        if (string.IsNullOrWhiteSpace(Description) || Description.Length > MaxDescriptionLength)
        {
            problems["description"] =
                [$"Required: what the list is for, at most {MaxDescriptionLength} characters."];
        }

        return problems;
    }
}

/// <summary>A request to add a value to a list.</summary>
/// <example>{"value": "device-1", "reason": "Used for card testing."}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ListEntryRequest
{
    /// <summary>
    /// The value in clear text. Cards (fingerprint or number), addresses and e-mail addresses are hashed immediately.
    /// </summary>
    public string? Value { get; init => field = CleanText.Clean(value); }

    /// <summary>The ingestion service's keyed hash of the value, sent instead of the value.</summary>
    public string? Hash { get; init => field = CleanText.Clean(value); }

    /// <summary>The reason for listing the value.</summary>
    [Required]
    public string? Reason { get; init; }

    /// <summary>The time at which the entry expires, or null if it never does.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }
}
