using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Fraud.Api;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Decisions;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;

namespace Ecom.Fraud.Rules;

/// <summary>The definition of a counter.</summary>
/// <example>
/// {"name": "cards_per_device_2h", "aggregate": "distinct", "of": "card", "per": "device", "window": "2h"}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record CounterRequest
{
    /// <summary>The built-in features that counters can use. The bank's checks are left out, as they change.</summary>
    public static IReadOnlyList<string> Identifiers { get; } =
    [
        .. PaymentFacts.TextNames
            .Except(["address_check", "code_check", "authentication", "provider_risk", "decline_code"])
            .Where(name => !name.StartsWith("normalized_", StringComparison.Ordinal)).Order(StringComparer.Ordinal),
    ];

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

    /// <summary>Returns the counter, or null and the errors by field.</summary>
    public Counter? ToCounter(CounterSet known, out Dictionary<string, string[]> problems)
    {
        var (of, per) = (Resolve(Of, known), Resolve(Per, known));
        (string Field, string? Problem)[] checks =
        [
            ("name", RuleCode.IsValid(Name) ? null : RuleCode.Requirement),
            ("aggregate", Aggregate is "count" or "declines" or "distinct" or "sum"
                ? null
                : "Must be count, declines, distinct or sum."),
            ("of", Aggregate switch
            {
                "count" or "declines" when Of is not null => $"Leave it out: {Aggregate} counts payments.",
                "sum" when Of == "amount" || known.Fields.Any(one => one.Feature == of && one.Type == "number") => null,
                "sum" when Of is null || of is not null => "Must be amount or a number field.",
                "sum" or "distinct" when of is null => DescribeUnknown(Of, known),
                "distinct" when of == per => "Must differ from per, or the count is always 1.",
                _ => null,
            }),
            ("per", per is null ? DescribeUnknown(Per, known) : null),
            ("window", Counter.ParseWindow(Window) is null
                ? $"Must be whole minutes, hours or days from 1m to {Counter.MaxDays}d, such as 10m, 3h or 7d."
                : null),
        ];
        problems = checks.Where(one => one.Problem is not null)
            .ToDictionary(one => one.Field, one => new[] { one.Problem! });
        return problems.Count > 0 ? null : new Counter
        {
            Name = Name!,
            Aggregate = Aggregate!,
            Of = (Aggregate, Of) is ("sum", "amount") ? Of : of,
            Per = per!,
            Window = Window!,
        };
    }

    private static string? Resolve(string? name, CounterSet known) => Identifiers.FirstOrDefault(one => one == name)
        ?? known.Fields.FirstOrDefault(field => name == field.Name || name == field.Feature)?.Feature;

    private static string DescribeUnknown(string? name, CounterSet known) => string.IsNullOrEmpty(name)
        ? $"Required: one of your fields, or {string.Join(", ", Identifiers)}."
        : CounterMatching.DescribeUnknown("field", name, Identifiers.Concat(known.Fields.Select(field => field.Name)));
}

/// <summary>The definition of one of the shop's own fields.</summary>
/// <example>{"name": "collection", "type": "boolean", "description": "The customer collects the goods."}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record FieldRequest
{
    /// <summary>The name under which payments send the field. It is stored in lower case.</summary>
    [Required]
    public string? Name { get; init => field = value?.ToLowerInvariant(); }

    /// <summary>text, number or boolean.</summary>
    [Required]
    public string? Type { get; init => field = value?.ToLowerInvariant(); }

    /// <summary>What the field means, in at most 500 characters.</summary>
    public string? Description { get; init => field = CleanText.Clean(value); }

    /// <summary>Returns the first error, or null if the request is valid.</summary>
    public (string Field, string Problem)? Validate() =>
        !PaymentFields.IsName(Name) ? ("name", PaymentFields.NameRequirement)
        : PersonalValues.IsPersonal(Name) ? ("name", "A field of this name is personal, so it is not stored.")
        : Type is not ("text" or "number" or "boolean") ? ("type", "Must be text, number or boolean.")
        : Description?.Length > CleanText.MaxDescriptionLength
            ? ("description", $"At most {CleanText.MaxDescriptionLength} characters.")
        : null;
}

/// <summary>The fields that rules and counters can use, and those that payments carry.</summary>
/// <param name="Fields">The shop's defined fields.</param>
/// <param name="Received">The fields in the newest 1,000 payments, defined or not. At most 100 are listed.</param>
/// <param name="Identifiers">The built-in features that counters can use.</param>
internal sealed record FieldsResponse(
    IReadOnlyList<PaymentField> Fields, IReadOnlyList<ReceivedField> Received, IReadOnlyList<string> Identifiers);

/// <summary>A field in recent payments.</summary>
/// <param name="Name">The field's name.</param>
/// <param name="Payments">The number of payments that have it.</param>
/// <param name="WrongType">The number of payments whose value does not have the defined type.</param>
/// <param name="Example">The newest value.</param>
internal sealed record ReceivedField(string Name, int Payments, int WrongType, string Example);
