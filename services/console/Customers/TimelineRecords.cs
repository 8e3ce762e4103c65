using Ecom.Api.Fraud;

namespace Ecom.Console.Customers;

/// <summary>What led to an order, and what became of it.</summary>
internal sealed record OrderStory(
    string? CustomerId, bool Placed, TimelineStep[] Steps, bool Truncated, string[] Unavailable);

/// <summary>A page of a customer's timeline.</summary>
internal sealed record TimelinePage(TimelineStep[] Steps, string? Next, string[] Unavailable);

/// <summary>Something that happened to an order or a customer.</summary>
public sealed record TimelineStep(
    string Kind,
    DateTimeOffset At,
    string Text,
    string[] Details,
    string? OrderId,
    ClickedList? Recommendation,
    ScreenedPayment? Payment);

/// <summary>A list of recommendations in which the customer clicked.</summary>
public sealed record ClickedList(string? Placement, int? ModelVersion, string? Experiment);

/// <summary>The payment that a step is about.</summary>
public sealed record ScreenedPayment(
    string PaymentId, string Decision, int? ModelVersion, Guid? CaseId, string? Outcome, FeatureSentence[] Features);
