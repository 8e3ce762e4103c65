using System.Text.Json.Serialization;

namespace Ecom.Api.Analytics;

/// <summary>What led to an order, and what became of it.</summary>
/// <param name="OrderId">The order number, or payment: and the id of a payment that has no order.</param>
/// <param name="CustomerId">The current id of the customer, or null for a guest.</param>
/// <param name="Placed">Whether the order has been recorded. It usually has not after a blocked payment.</param>
/// <param name="Currency">The ISO 4217 code of all amounts.</param>
/// <param name="Steps">The steps, oldest first.</param>
/// <param name="Truncated">Whether older payments or recommendations are left out because there are too many.</param>
/// <param name="Unavailable">The services that did not respond, whose steps are therefore missing.</param>
public sealed record OrderStory(
    string OrderId,
    string? CustomerId,
    bool Placed,
    string Currency,
    IReadOnlyList<TimelineStep> Steps,
    bool Truncated,
    IReadOnlyList<string> Unavailable);

/// <summary>A page of a customer's timeline.</summary>
/// <param name="CustomerId">The current id of the customer.</param>
/// <param name="Currency">The ISO 4217 code of all amounts.</param>
/// <param name="Steps">The steps, newest first.</param>
/// <param name="Next">The cursor of the next page, or null if this page is the last.</param>
/// <param name="Unavailable">The services that did not respond, whose steps are therefore missing.</param>
public sealed record CustomerTimeline(
    string CustomerId,
    string Currency,
    IReadOnlyList<TimelineStep> Steps,
    string? Next,
    IReadOnlyList<string> Unavailable);

/// <summary>Something that happened, as a sentence and as data.</summary>
/// <param name="Kind">
/// One of visit, recommendation, payment, order, edit, case, verdict, dispute, refund and cancellation.
/// </param>
/// <param name="At">When it happened. A recommendation has the start of its visit.</param>
/// <param name="Text">The step as an English sentence, whose wording can change.</param>
/// <param name="Details">Further sentences, such as the searches of a visit or the reasons for a decision.</param>
public sealed record TimelineStep(string Kind, DateTimeOffset At, string Text, IReadOnlyList<string> Details)
{
    /// <summary>The id under which the step's order story is found.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? OrderId { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public VisitFacts? Visit { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RecommendationFacts? Recommendation { get; init; }

    /// <summary>The data of an order, refund or cancellation.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SaleFacts? Sale { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public EditFacts? Edit { get; init; }

    /// <summary>The data of a payment, case, verdict or dispute.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PaymentFacts? Payment { get; init; }
}
