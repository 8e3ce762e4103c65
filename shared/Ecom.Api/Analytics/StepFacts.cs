using System.Text.Json.Serialization;
using Ecom.Contracts;

namespace Ecom.Api.Analytics;

/// <summary>A visit. An unknown value is an empty string.</summary>
public sealed record VisitFacts
{
    public required DateTimeOffset StartedAt { get; init; }

    public required DateTimeOffset EndedAt { get; init; }

    public string? AnonymousId { get; init; }

    public required string Channel { get; init; }

    public required string Campaign { get; init; }

    public required string LandingPage { get; init; }

    public required string Country { get; init; }

    public required string Device { get; init; }

    /// <summary>The furthest step of the funnel: visit, product, cart, checkout or order.</summary>
    public required string Reached { get; init; }

    /// <summary>The first 20 searches.</summary>
    public required IReadOnlyList<SearchFacts> Searches { get; init; }

    /// <summary>The lists of recommendations in which the visitor clicked.</summary>
    public required IReadOnlyList<string> RecommendationIds { get; init; }
}

/// <summary>A search in the shop.</summary>
/// <param name="SearchedAt">The time of the search.</param>
/// <param name="Term">The search term.</param>
/// <param name="Results">The number of results, or null if the shop did not send it.</param>
/// <param name="Clicked">Whether the visitor then opened a product.</param>
public sealed record SearchFacts(DateTimeOffset SearchedAt, string Term, int? Results, bool Clicked);

/// <summary>A list of recommendations. It has only its id if it could not be looked up.</summary>
public sealed record RecommendationFacts
{
    public string RecommendationId { get; init; } = "";

    public DateTimeOffset? ServedAt { get; init; }

    public string? Placement { get; init; }

    /// <summary>The model version. Null for rankings, mailings and lists made without a model.</summary>
    public int? ModelVersion { get; init; }

    public string? Experiment { get; init; }

    /// <summary>The visitor's arm of the experiment.</summary>
    public string? Arm { get; init; }

    /// <summary>The products that the visitor clicked or added to the cart.</summary>
    public IReadOnlyList<string> ProductIds { get; init; } = [];

    /// <summary>Whether the list is so old that its products are no longer stored.</summary>
    public bool Expired { get; init; }
}

/// <summary>An order, refund or cancellation. An unknown dimension is an empty string.</summary>
public sealed record SaleFacts
{
    /// <summary>One of order, refund and cancellation.</summary>
    public required string Kind { get; init; }

    public required DateTimeOffset OccurredAt { get; init; }

    public string? OrderId { get; init; }

    public string? RefundId { get; init; }

    public string? CustomerId { get; init; }

    public string? AnonymousId { get; init; }

    /// <summary>The amount ordered, refunded or cancelled, with tax and shipping, in minor units.</summary>
    public required long Total { get; init; }

    /// <summary>The products that were ordered, returned or cancelled.</summary>
    public required IReadOnlyList<ProductQuantity> Lines { get; init; }

    /// <summary>The channel that the sale is attributed to.</summary>
    public required string Channel { get; init; }

    public required string Campaign { get; init; }

    public required string Coupon { get; init; }

    /// <summary>Whether the buyer was new or returning.</summary>
    public required string CustomerType { get; init; }

    /// <summary>The shop's reason for a cancellation. Only an order story has it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Reason { get; init; }
}

/// <summary>Some units of a product.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Quantity">The number of units. In an edit, it is negative if units were removed.</param>
public sealed record ProductQuantity(string ProductId, int Quantity);

/// <summary>An edit or partial cancellation, with the products whose quantity changed.</summary>
public sealed record EditFacts(
    DateTimeOffset EditedAt, Money PreviousTotal, Money Total, IReadOnlyList<ProductQuantity> Lines);

/// <summary>The fraud decision on a payment, or something that followed it.</summary>
public sealed record PaymentFacts
{
    /// <summary>Starts the id of the story of a payment that names no order.</summary>
    public const string StoryPrefix = "payment:";

    /// <summary>One of payment, case, verdict and dispute.</summary>
    public required string Kind { get; init; }

    public required DateTimeOffset At { get; init; }

    public required string PaymentId { get; init; }

    public string? OrderId { get; init; }

    public string? CustomerId { get; init; }

    public string? AnonymousId { get; init; }

    /// <summary>The amount of the payment, in minor units.</summary>
    public required long Amount { get; init; }

    /// <summary>Allow, Review or Block.</summary>
    public required string Decision { get; init; }

    /// <summary>Whether the checkout was asked for 3-D Secure and has not reported a result.</summary>
    public bool StepUp { get; init; }

    /// <summary>The risk in a word: low, elevated or high.</summary>
    public string? RiskLevel { get; init; }

    /// <summary>Whether the probability was fitted to the shop's own frauds. If not, show the level.</summary>
    public bool Calibrated { get; init; }

    /// <summary>The probability of fraud, from 0 to 1. Null if the decision was stored without it.</summary>
    public double? Probability { get; init; }

    /// <summary>The risk score, from 0 to 1.</summary>
    public double Score { get; init; }

    /// <summary>The version of the model, or null if rules decided alone.</summary>
    public int? ModelVersion { get; init; }

    /// <summary>Whether the bank accepted the payment. Null if the shop has not reported it.</summary>
    public bool? Succeeded { get; init; }

    /// <summary>Whether the payment was imported, so that the decision had no effect.</summary>
    public bool Imported { get; init; }

    public Guid? CaseId { get; init; }

    /// <summary>The number that the console shows for the case.</summary>
    public long? CaseNumber { get; init; }

    /// <summary>The current state of a case, the outcome of a verdict, or the reason of a dispute.</summary>
    public string? Outcome { get; init; }

    /// <summary>The reasons for the decision. Only the payment steps of an order story have them.</summary>
    public IReadOnlyList<DecisionReason> Reasons { get; init; } = [];

    /// <summary>What was known at the time. Only the payment steps of an order story have it.</summary>
    public IReadOnlyList<DecisionFeature> Features { get; init; } = [];
}

/// <summary>A rule that matched, or a feature that raised the model's score.</summary>
public sealed record DecisionReason(string Code, string Text);

/// <summary>A feature at the time of a decision.</summary>
/// <param name="Name">The name that rules use for the feature.</param>
/// <param name="Subject">What the feature describes, such as payment, customer, card or device.</param>
/// <param name="Value">The value, in the unit of the feature.</param>
/// <param name="Text">The value as a sentence.</param>
public sealed record DecisionFeature(string Name, string Subject, double Value, string Text);
