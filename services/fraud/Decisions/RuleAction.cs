using System.Text.Json.Serialization;

namespace Ecom.Fraud.Decisions;

/// <summary>
/// The action that a matching rule takes in addition to adding its weight. Allow overrides block, and block overrides
/// review.
/// </summary>
[JsonConverter(typeof(JsonStringEnumConverter<RuleAction>))]
internal enum RuleAction
{
    /// <summary>No action. The score decides.</summary>
    Score,

    /// <summary>The payment is sent to review, unless it is blocked.</summary>
    Review,

    /// <summary>The payment is blocked.</summary>
    Block,

    /// <summary>The payment is allowed, regardless of other rules.</summary>
    Allow,
}
