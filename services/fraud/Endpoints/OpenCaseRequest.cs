using System.ComponentModel.DataAnnotations;
using Ecom.ServiceDefaults.Cleaning;

namespace Ecom.Fraud.Endpoints;

/// <summary>A case to be opened by hand.</summary>
/// <example>{"customerId": "ann", "note": "The customer reported orders that they did not place."}</example>
internal sealed record OpenCaseRequest
{
    private const int LongestId = 100;
    private const int LongestText = 2_000;

    /// <summary>Makes a repeated request open one case; made by the service if absent.</summary>
    public Guid? CaseId { get; init; }

    /// <summary>Whom it is about, 1–100 characters; customer, device or both.</summary>
    public string? CustomerId { get; init => field = CleanText.Clean(value); }

    /// <summary>Which device, 1–100 characters.</summary>
    public string? DeviceId { get; init => field = CleanText.Clean(value); }

    /// <summary>Who works on it, 1–100 characters; null for nobody yet.</summary>
    public string? Assignee { get; init; }

    /// <summary>Why, 1–2,000 characters; required.</summary>
    [Required]
    public string? Note { get; init; }

    /// <summary>What is wrong, by field; empty if nothing.</summary>
    public Dictionary<string, string[]> Problems()
    {
        var problems = new Dictionary<string, string[]>();
        foreach (var (field, text) in new[]
        {
            ("customerId", CustomerId), ("deviceId", DeviceId), ("assignee", Assignee),
        })
        {
            if (text is { Length: 0 or > LongestId })
            {
                problems[field] = [$"1 to {LongestId} characters, or absent."];
            }
        }

        if (CustomerId is null && DeviceId is null)
        {
            problems["customerId"] = ["Required: customerId, deviceId or both."];
        }

        if (Note is not { Length: > 0 and <= LongestText })
        {
            problems["note"] = [$"Required: why, 1 to {LongestText} characters."];
        }

        return problems;
    }
}
