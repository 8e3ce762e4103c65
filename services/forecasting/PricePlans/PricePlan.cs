using System.Text.Json;

namespace Ecom.Forecasting.PricePlans;

/// <summary>A price test or a markdown: a row of table <c>price_plans</c>.</summary>
internal sealed record PricePlan
{
    public const string Test = "test";
    public const string Markdown = "markdown";

    /// <summary>The highest price, in minor units.</summary>
    public const long MaxPrice = 1_000_000_000_000;

    public Guid PlanId { get; init; } = Guid.CreateVersion7();

    public required string Kind { get; init; }

    public required DateOnly FirstDay { get; init; }

    public required DateOnly LastDay { get; init; }

    /// <summary>The accepted proposal, as JSON.</summary>
    public required string Details { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public required string CreatedBy { get; init; }

    public DateOnly? CancelledOn { get; init; }

    public static string ToJson<T>(T details) => JsonSerializer.Serialize(details, JsonSerializerOptions.Web);

    public static T FromJson<T>(string json) => JsonSerializer.Deserialize<T>(json, JsonSerializerOptions.Web)!;

    public string GetState(DateOnly today) =>
        CancelledOn is not null ? "cancelled" : today < FirstDay ? "planned" : today <= LastDay ? "running" : "ended";
}
