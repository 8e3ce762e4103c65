using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace Ecom.Api.Fraud;

/// <summary>One of the shop's own counters. Its definition never changes.</summary>
public sealed record Counter
{
    public const string Function = "counter";

    /// <summary>The maximum number of earlier payments in a value. The newest ones count.</summary>
    public const int MaxPayments = 5_000;

    public const int MaxDays = 90;

    /// <summary>The counter's unique name.</summary>
    public required string Name { get; init; }

    /// <summary>count, declines, distinct or sum.</summary>
    public required string Aggregate { get; init; }

    /// <summary>The feature whose values are counted or added up. Null for count and declines.</summary>
    public string? Of { get; init; }

    /// <summary>The feature that the counted payments have in common.</summary>
    public required string Per { get; init; }

    /// <summary>How far back the counter looks, such as 10m, 3h or 7d.</summary>
    public required string Window { get; init; }

    /// <summary>filling while earlier payments are being counted, and then ready.</summary>
    public string State { get; init; } = "filling";

    /// <summary>How a rule refers to the counter, which is also its name among the features of a decision.</summary>
    public string Feature => $"{Function}(\"{Name}\")";

    /// <summary>The definition in words.</summary>
    public string Description => Aggregate switch
    {
        "count" => "Payments",
        "declines" => "Declined payments",
        "distinct" => $"Different values of {PaymentField.GetName(Of!)}",
        _ => $"Sum of {PaymentField.GetName(Of!)}{(Of == "amount" ? " in minor units" : "")}",
    } + $" per {PaymentField.GetName(Per)} in {Window}.";

    [JsonIgnore]
    public int Id { get; init; }

    public static bool IsFeature(string feature) => feature.StartsWith($"{Function}(", StringComparison.Ordinal);
}

/// <summary>The definition of a counter.</summary>
/// <example>
/// {"name": "cards_per_device_2h", "aggregate": "distinct", "of": "card", "per": "device", "window": "2h"}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record CounterRequest
{
    /// <summary>The name that rules use, as in counter("name").</summary>
    [Required]
    public string? Name { get; init; }

    /// <summary>count (payments), declines, distinct (different values) or sum.</summary>
    [Required]
    public string? Aggregate { get; init; }

    /// <summary>For distinct, an identifier or field. For sum, amount or a number field.</summary>
    public string? Of { get; init; }

    /// <summary>The identifier or field that the counted payments have in common, such as mailbox or coupon.</summary>
    [Required]
    public string? Per { get; init; }

    /// <summary>How far back the counter looks, from 1m to 90d, such as 10m, 3h or 7d.</summary>
    [Required]
    public string? Window { get; init; }
}

/// <summary>The values that a counter would have had on recent payments.</summary>
public sealed record CounterPreview
{
    /// <summary>The start of the period, which ends with the newest payment and has at most 30 days.</summary>
    public required DateTimeOffset From { get; init; }

    /// <summary>False if the window has more than 100,000 payments, so that the values may be too low.</summary>
    public required bool Complete { get; init; }

    /// <summary>The number of payments in the period.</summary>
    public required int Payments { get; init; }

    /// <summary>The number of these payments for which the counter has a value.</summary>
    public required int WithValue { get; init; }

    /// <summary>The median value. Null if there are no values.</summary>
    public required double? Median { get; init; }

    /// <summary>The 99th percentile of the values. Null if there are none.</summary>
    public required double? Percentile99 { get; init; }

    /// <summary>The payments with the highest values, one for each value of <c>per</c>.</summary>
    public required IReadOnlyList<CounterExample> Highest { get; init; }
}

/// <summary>A past payment with its value of a counter.</summary>
/// <param name="PaymentId">The payment.</param>
/// <param name="AttemptedAt">The time of the payment.</param>
/// <param name="Value">The count or sum at that time.</param>
public sealed record CounterExample(string PaymentId, DateTimeOffset AttemptedAt, double Value);

/// <summary>One of the shop's own fields of a payment.</summary>
public sealed record PaymentField
{
    public const string Function = "field";

    /// <summary>The name under which payments send the field.</summary>
    public required string Name { get; init; }

    /// <summary>text, number or boolean.</summary>
    public required string Type { get; init; }

    /// <summary>What the field means.</summary>
    public string? Description { get; init; }

    /// <summary>How a rule refers to the field, which is also its name among the texts of a decision.</summary>
    public string Feature => GetFeature(Name);

    public static string GetFeature(string name) => $"{Function}(\"{name}\")";

    public static bool IsFeature(string feature) => feature.StartsWith($"{Function}(", StringComparison.Ordinal);

    /// <summary>Returns the name inside a field's feature name. Other features are returned as they are.</summary>
    public static string GetName(string feature) => IsFeature(feature) ? feature[(Function.Length + 2)..^2] : feature;
}

/// <summary>The fields that rules and counters can use, and those that payments carry.</summary>
/// <param name="Fields">The shop's defined fields.</param>
/// <param name="Received">The fields in the newest 1,000 payments, defined or not. At most 100 are listed.</param>
/// <param name="Identifiers">The built-in features that counters can use.</param>
public sealed record FieldsResponse(
    IReadOnlyList<PaymentField> Fields, IReadOnlyList<ReceivedField> Received, IReadOnlyList<string> Identifiers);

/// <summary>A field in recent payments.</summary>
/// <param name="Name">The field's name.</param>
/// <param name="Payments">The number of payments that have it.</param>
/// <param name="WrongType">The number of payments whose value does not have the defined type.</param>
/// <param name="Example">The newest value.</param>
public sealed record ReceivedField(string Name, int Payments, int WrongType, string Example);
