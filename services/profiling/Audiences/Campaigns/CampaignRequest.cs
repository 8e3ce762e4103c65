using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Shops.Cleaning;

namespace Ecom.Profiling.Audiences.Campaigns;

/// <summary>A request to preview or save a campaign.</summary>
/// <example>
/// {"name": "Spring offer", "audienceId": "01a2c920-e3ff-742f-a0eb-5d53a0249902", "windowDays": 14,
///  "controlShare": 0.2}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record CampaignRequest
{
    public const double MinBuyerRate = 0.0001;
    public const double MaxBuyerRate = 0.99;

    // Allows for a slow form or a clock that is behind.
    private static readonly TimeSpan _tolerance = TimeSpan.FromMinutes(5);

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

    /// <summary>Returns the validation errors by field, and the start of the window.</summary>
    public Dictionary<string, string[]> Validate(
        bool needsName, DateTimeOffset now, TimeZoneInfo zone, out DateTimeOffset sendAt)
    {
        var wait = SendAt switch
        {
            { Kind: DateTimeKind.Unspecified } local => local - now.UtcDateTime - zone.GetUtcOffset(local),
            { } given => given.ToUniversalTime() - now.UtcDateTime,
            null => TimeSpan.Zero,
        };
        var isTooFar = wait.TotalDays > 366;
        sendAt = wait < TimeSpan.Zero || isTooFar ? now : now + wait;
        (bool IsWrong, string Field, string Text)[] checks =
        [
            (needsName && CleanText.Clean(Name) is not { Length: <= CleanText.MaxIdLength },
                "name", "Give it a name of 1 to 100 characters."),
            (AudienceId is null, "audienceId", "Choose an audience."),
            (wait < -_tolerance, "sendAt",
                "Must not be in the past, because the control group has to be held out before you send."),
            (isTooFar, "sendAt", "Must be within the next year."),
            (WindowDays is not (>= 0.0001 and <= 90), "windowDays", "Must be 0.0001 to 90, such as 0.5 for 12 hours."),
            (ControlShare is not (>= 0.01 and <= 0.5), "controlShare", "Must be 0.01 to 0.5, such as 0.1 for a tenth."),
            (ExpectedLift is not (>= 0.01 and <= 10), "expectedLift", "Must be 0.01 to 10, such as 0.2 for 20% more."),
            (BuyerRate is not (null or (>= MinBuyerRate and <= MaxBuyerRate)),
                "buyerRate", "Must be 0.0001 to 0.99, such as 0.03 for 3% of the audience."),
        ];
        return checks.Where(check => check.IsWrong).ToDictionary(check => check.Field, check => new[] { check.Text });
    }
}
