using System.Globalization;
using Ecom.Fraud.Payments;
using Ecom.Rules.Checking;

namespace Ecom.Fraud.Counters;

/// <summary>Works out what a counter counts.</summary>
internal static class CounterExtensions
{
    extension(Counter counter)
    {
        public TimeSpan Length => ParseWindow(counter.Window)!.Value;

        public bool IsDistinct => counter.Aggregate == "distinct";

        /// <summary>Whether a value includes its own payment. Its decline is known only later.</summary>
        public bool IncludesOwn => counter.Aggregate != "declines";

        /// <summary>Returns the length of a window, or null if it is malformed or out of range.</summary>
        public static TimeSpan? ParseWindow(string? text) =>
            text is [.. var digits, var unit]
            && int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number * (unit switch { 'm' => 1L, 'h' => 60, 'd' => 1_440, _ => 0 })
                is > 0 and <= Counter.MaxDays * 1_440 and var minutes
                ? TimeSpan.FromMinutes(minutes)
                : null;

        /// <summary>Returns what a payment adds to the counter, or null if it lacks <c>Per</c>.</summary>
        public CounterEntry? GetEntry(CountedPayment payment) => payment.Find(counter.Per) is not { } key ? null : new(
            counter,
            payment,
            LockStore.GetKey(key),
            counter.Aggregate switch
            {
                "count" => 1,
                "declines" => payment.Succeeded == false ? 1 : null,

                // A double holds 52 bits of the hash exactly.
                "distinct" => payment.Find(counter.Of!) is { } member ? LockStore.GetKey(member) >> 12 : null,
                _ when counter.Of == "amount" => payment.Amount,
                _ => PaymentField.ToNumber(payment.Find(counter.Of!), RuleType.Number),
            });
    }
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
