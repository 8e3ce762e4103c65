using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;
using Ecom.Shops.Tables;

namespace Ecom.Shops.Cleaning;

/// <summary>Gives the national and international spellings of a phone number the same form.</summary>
/// <remarks>
/// Hashes of this form are stored, so it must not change. That rules out libphonenumber, which reads 120 of 3,152
/// spellings of its own example numbers differently, and changes its rules with each release.
/// </remarks>
public static partial class PhoneNumbers
{
    private const int MinDigits = 6;
    private const int MaxDigits = 15;

    private static readonly Plan _unknown = new("", "", MaxDigits, "0");

    private static readonly Plan[] _plans =
    [
        .. EmbeddedTable.Lines(typeof(PhoneNumbers).Assembly, "calling-codes.txt")
            .Select(line => line.Split(' '))
            .Select(row => new Plan(
                row[0], row[1], int.Parse(row[2], CultureInfo.InvariantCulture), row.ElementAtOrDefault(3) ?? "")),
    ];

    private static readonly FrozenDictionary<string, Plan> _byCountry = _plans.ToFrozenDictionary(plan => plan.Country);

    /// <summary>Returns the number in E.164 form, or only its national digits if its country is unknown.</summary>
    /// <param name="text">The number as it was written.</param>
    /// <param name="country">The country of a number that has no calling code.</param>
    /// <returns>Null if the text is not a phone number, or is a placeholder such as 0000000.</returns>
    public static string? Normalize(string text, string? country)
    {
        if (text.Length > CleanText.MaxIdLength || Written().Match(text) is not { Success: true } written)
        {
            return null;
        }

        var digits = string.Concat(written.Groups["number"].Value.Where(char.IsAsciiDigit));
        var home = _byCountry.GetValueOrDefault(country ?? "", _unknown);
        var international = (home.Code, digits) switch
        {
            ("1", ['0', '1', '1', .. var rest]) => rest,
            ("61", ['0', '0', '1', '1', .. var rest]) => rest,
            (_, ['0', '0', .. var rest]) => rest,
            _ => written.Groups["plus"].Success || (digits.Length > home.Digits && HasCode(digits, home))
                ? digits
                : null,
        };
        if ((international is null ? home : Array.Find(_plans, one => HasCode(international, one))) is not { } plan)
        {
            return null;
        }

        // A trunk prefix other than 0 can also be the first digit of a number.
        var national = international?[plan.Code.Length..] ?? digits;
        if (national.StartsWith(plan.Trunk, StringComparison.Ordinal)
            && (plan.Trunk.StartsWith('0') || national.Length > plan.Digits))
        {
            national = national[plan.Trunk.Length..];
        }

        return national.Length < MinDigits || plan.Code.Length + national.Length > MaxDigits || IsPlaceholder(national)
            ? null
            : plan == _unknown ? national : $"+{plan.Code}{national}";
    }

    private static bool HasCode(string digits, Plan plan) => digits.StartsWith(plan.Code, StringComparison.Ordinal);

    private static bool IsPlaceholder(string digits) => !digits.AsSpan(1).ContainsAnyExcept(digits[1])
        || "012345678901 09876543210".Contains(digits, StringComparison.Ordinal);

    // Spreadsheets put an apostrophe first. An extension is not part of the number.
    [GeneratedRegex(
        @"^(?:tel[:.]?)?['(\s]*(?<plus>\+)?(?<number>[0-9\s()./\p{Pd}]+)(?:[,;]? ?(?:x|ext[.=]?|#) ?[0-9]+)?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Written();

    private sealed record Plan(string Country, string Code, int Digits, string Trunk);
}
