using System.Text.RegularExpressions;

namespace Ecom.Fraud.Api;

/// <summary>Validates rule codes and list names.</summary>
internal static partial class RuleCode
{
    public const string Requirement =
        "Must be 1 to 60 lower-case letters, digits, '_' and '-', with a letter first.";

    public static bool IsValid(string? code) => code is not null && Pattern().IsMatch(code);

    [GeneratedRegex("^[a-z][a-z0-9_-]{0,59}\\z")]
    private static partial Regex Pattern();
}
