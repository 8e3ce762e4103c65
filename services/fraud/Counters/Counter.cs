using System.Globalization;
using Ecom.Fraud.Payments;
using Ecom.Rules.Checking;

namespace Ecom.Fraud.Counters;

/// <summary>One of the shop's own counters. Its definition never changes.</summary>
internal sealed record Counter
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

    internal int Id { get; init; }

    internal TimeSpan Length => ParseWindow(Window)!.Value;

    internal bool IsDistinct => Aggregate == "distinct";

    /// <summary>Whether a value includes its own payment. Its decline is not known before the bank is asked.</summary>
    internal bool IncludesOwn => Aggregate != "declines";

    public static bool IsFeature(string feature) => feature.StartsWith($"{Function}(", StringComparison.Ordinal);

    /// <summary>Returns the length of a window, or null if it is malformed or out of range.</summary>
    public static TimeSpan? ParseWindow(string? text) =>
        text is [.. var digits, var unit]
        && int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number * (unit switch { 'm' => 1L, 'h' => 60, 'd' => 1_440, _ => 0 })
            is > 0 and <= MaxDays * 1_440 and var minutes
            ? TimeSpan.FromMinutes(minutes)
            : null;

    /// <summary>Returns what a payment adds to the counter, or null if it lacks <see cref="Per"/>.</summary>
    public CounterEntry? GetEntry(CountedPayment payment) => payment.Find(Per) is not { } key ? null : new(
        this,
        payment,
        LockStore.GetKey(key),
        Aggregate switch
        {
            "count" => 1,
            "declines" => payment.Succeeded == false ? 1 : null,

            // A double holds 52 bits of the hash exactly.
            "distinct" => payment.Find(Of!) is { } member ? LockStore.GetKey(member) >> 12 : null,
            _ => Of == "amount" ? payment.Amount : PaymentField.ToNumber(payment.Find(Of!), RuleType.Number),
        });
}

/// <summary>A payment's key in a counter, with the value that it adds, or null if it adds nothing.</summary>
internal sealed record CounterEntry(Counter Counter, CountedPayment Payment, long Key, double? Value);

/// <summary>The parts of a payment that counters read. The amount is in minor units of the base currency.</summary>
internal sealed record CountedPayment(
    string Id,
    DateTimeOffset At,
    string? CustomerId,
    long Amount,
    bool? Succeeded,
    IReadOnlyDictionary<string, string> Texts)
{
    /// <summary>Returns a feature in the form in which it is compared, or null if the payment lacks it.</summary>
    public string? Find(string feature) => feature switch
    {
        // The texts keep the former id of a merged customer.
        "customer" => CustomerId,
        "mailbox" => Texts.GetValueOrDefault(feature) ?? Texts.GetValueOrDefault("email"),
        "billing_address" or "shipping_address" =>
            Texts.GetValueOrDefault($"normalized_{feature}") ?? Texts.GetValueOrDefault(feature),
        _ when PaymentField.IsFeature(feature) => Texts.GetValueOrDefault(feature)?.ToLowerInvariant(),
        _ => Texts.GetValueOrDefault(feature),
    };
}
