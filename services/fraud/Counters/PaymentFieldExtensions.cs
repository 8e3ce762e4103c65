using System.Globalization;
using Ecom.Rules.Checking;

namespace Ecom.Fraud.Counters;

/// <summary>Reads the values of a shop's own field.</summary>
internal static class PaymentFieldExtensions
{
    // Larger numbers lose digits, and their sums could overflow.
    private const double MaxNumber = 1e15;

    extension(PaymentField own)
    {
        public RuleType RuleType => Enum.Parse<RuleType>(own.Type, ignoreCase: true);

        /// <summary>Reads a stored value as a number or as a boolean (0 or 1). Returns null if it is not one.</summary>
        public static double? ToNumber(string? text, RuleType type) => (type, text?.ToLowerInvariant()) switch
        {
            (RuleType.Boolean, "true" or "yes" or "1") => 1,
            (RuleType.Boolean, "false" or "no" or "0") => 0,
            (RuleType.Number, _)
                when double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
                && Math.Abs(value) <= MaxNumber => value,
            _ => null,
        };

        public bool Accepts(string value) =>
            own.RuleType == RuleType.Text || ToNumber(value, own.RuleType) is not null;
    }
}
