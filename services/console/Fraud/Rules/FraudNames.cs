namespace Ecom.Console.Fraud.Rules;

/// <summary>The names and actions that rules and lists have in common.</summary>
internal static class FraudNames
{
    public const string Pattern = @"[A-Za-z][A-Za-z0-9_ \-]*";
    public const string Requirement = "Up to 60 letters from A to Z, digits and spaces, starting with a letter.";

    public static IReadOnlyList<(string Value, string Text)> Actions { get; } =
        [("Review", "Hold for review"), ("Block", "Block"), ("Allow", "Always allow")];

    public static string NameAction(string action) =>
        Actions.FirstOrDefault(known => known.Value == action).Text ?? "Only change the score";

    /// <summary>Turns a typed name such as "Large order" into the service's "large_order".</summary>
    public static string ToCode(string? name) => (name ?? "").Trim().ToLowerInvariant().Replace(' ', '_');

    public static string ToTitle(string code) => char.ToUpperInvariant(code[0]) + code[1..].Replace('_', ' ');
}
