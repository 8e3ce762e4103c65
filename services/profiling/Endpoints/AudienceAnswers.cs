using System.Text.Json.Serialization;
using Ecom.Profiling.Audiences;
using Ecom.Profiling.Storage;

namespace Ecom.Profiling.Endpoints;

/// <summary>Whom a condition takes today.</summary>
internal sealed record AudiencePreviewAnswer
{
    /// <summary>The number of consenting customers who match the condition.</summary>
    public required long Size { get; init; }

    /// <summary>Customers who consented to the purpose: nobody else is ever in.</summary>
    public required long Consenting { get; init; }

    /// <summary>Up to 10 of them.</summary>
    public required IReadOnlyList<AudienceMember> Sample { get; init; }

    /// <summary>What may not be meant so.</summary>
    public required IReadOnlyList<string> Notes { get; init; }
}

/// <summary>An audience that was saved.</summary>
/// <param name="Audience">It.</param>
/// <param name="Notes">What may not be meant so.</param>
internal sealed record AudienceSaved(Audience Audience, IReadOnlyList<string> Notes);

/// <summary>A page of a list.</summary>
/// <param name="Items">In the order of ids.</param>
/// <param name="Next">Cursor of the next page; null for the last.</param>
internal sealed record Page<TItem>(IReadOnlyList<TItem> Items, string? Next);

/// <summary>Something that conditions can name.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Type">"number" or "text".</param>
/// <param name="Text">What it is.</param>
internal sealed record FieldAnswer(string Name, string Type, string Text);

/// <summary>A customer in an audience.</summary>
internal sealed record AudienceMember
{
    public required string CustomerId { get; init; }

    /// <summary>Null for a customer who would come in.</summary>
    public DateTimeOffset? EnteredAt { get; init; }

    public string? Country { get; init; }

    public string? Region { get; init; }

    public string? City { get; init; }

    public string? Gender { get; init; }

    /// <summary>The four-digit year of birth.</summary>
    public int? BirthYear { get; init; }

    public string? Segment { get; init; }

    /// <summary>The number of orders that were not cancelled.</summary>
    public required int Orders { get; init; }

    /// <summary>Minor units of the base currency, after refunds.</summary>
    public required long Spent { get; init; }

    public DateTimeOffset? LastOrderAt { get; init; }

    public DateTimeOffset? LastSeenAt { get; init; }

    /// <summary>What to offer; absent unless it was asked for.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NextProduct? NextProduct { get; init; }

    public static AudienceMember Of(CustomerProfile profile, DateTimeOffset? enteredAt) => new()
    {
        CustomerId = profile.CustomerId,
        EnteredAt = enteredAt,
        Country = profile.Country,
        Region = profile.Region,
        City = profile.City,
        Gender = profile.Gender,
        BirthYear = profile.BirthYear,
        Segment = profile.Segment,
        Orders = profile.Orders,
        Spent = profile.Kept,
        LastOrderAt = profile.LastOrderAt,
        LastSeenAt = profile.LastSeenAt,
    };
}
