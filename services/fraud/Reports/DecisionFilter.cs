using Microsoft.AspNetCore.Mvc;

namespace Ecom.Fraud.Reports;

/// <summary>The query parameters that select decisions.</summary>
internal sealed record DecisionFilter
{
    /// <summary>The complete id of a payment, an order or a customer.</summary>
    [FromQuery(Name = "search")]
    public string? Search { get; init; }

    /// <summary>A device id, or the result of POST /v1/identifiers/hash for a card or an e-mail address.</summary>
    [FromQuery(Name = "identifier")]
    public string? Identifier { get; init; }

    /// <summary>The decision to filter by: Allow, Review or Block. Step-ups without a result match none.</summary>
    [FromQuery(Name = "decision")]
    public string? Decision { get; init; }

    /// <summary>The state of the step-up: pending, abandoned, completed, failed, skipped, or any for all.</summary>
    [FromQuery(Name = "stepUp")]
    public string? StepUp { get; init; }

    /// <summary>Returns only the payments that are labelled as fraud, or only those labelled as genuine.</summary>
    [FromQuery(Name = "fraud")]
    public bool? Fraud { get; init; }

    /// <summary>The code of a rule that matched, or "model:" for the payments that the model flagged.</summary>
    [FromQuery(Name = "rule")]
    public string? Rule { get; init; }

    /// <summary>Returns only the payments of this case.</summary>
    [FromQuery(Name = "case")]
    public Guid? Case { get; init; }

    /// <summary>Returns only payments outside this case that share its customers, ring or causes.</summary>
    [FromQuery(Name = "relatedToCase")]
    public Guid? RelatedToCase { get; init; }

    /// <summary>Returns only the payments of this ring's customers.</summary>
    [FromQuery(Name = "ring")]
    public Guid? Ring { get; init; }

    /// <summary>Returns only imported payments, or only live ones.</summary>
    [FromQuery(Name = "imported")]
    public bool? Imported { get; init; }

    /// <summary>The earliest time of the payment, inclusive.</summary>
    [FromQuery(Name = "from")]
    public DateTimeOffset? From { get; init => field = value?.ToUniversalTime(); }

    /// <summary>The latest time of the payment, exclusive.</summary>
    [FromQuery(Name = "to")]
    public DateTimeOffset? To { get; init => field = value?.ToUniversalTime(); }
}
