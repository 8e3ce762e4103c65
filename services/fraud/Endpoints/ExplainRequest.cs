using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Fraud.Payments;

namespace Ecom.Fraud.Endpoints;

/// <summary>What to explain a condition by: a stored payment, or values.</summary>
/// <example>{"when": "amount >= 100000", "features": {"amount": 125000}}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ExplainRequest
{
    /// <summary>The text form; or give <see cref="Expression"/>.</summary>
    public string? When { get; init; }

    /// <summary>The JSON form; or give <see cref="When"/>.</summary>
    public JsonElement? Expression { get; init; }

    /// <summary>A stored rule instead of a condition, with <see cref="Version"/>.</summary>
    public string? Code { get; init; }

    /// <summary>The version of the stored rule.</summary>
    public int? Version { get; init; }

    /// <summary>A payment that was decided.</summary>
    public string? PaymentId { get; init; }

    /// <summary>Or numbers by name.</summary>
    public IReadOnlyDictionary<string, double?>? Features { get; init; }

    /// <summary>And texts by name.</summary>
    public IReadOnlyDictionary<string, string>? Texts { get; init; }

    /// <summary>The facts that are given in the request itself.</summary>
    public PaymentFacts GivenFacts => new()
    {
        Vector = Features ?? new Dictionary<string, double?>(),
        Texts = Texts ?? new Dictionary<string, string>(),
    };
}
