using Ecom.Profiling.Audiences.References;
using Ecom.Profiling.Conditions;
using Ecom.Rules.Evaluation;
using Ecom.Rules.Syntax;
using Ecom.Shops;
using Ecom.Shops.Cleaning;

namespace Ecom.Profiling.Audiences;

/// <summary>Checks a request to preview or save an audience.</summary>
internal static class AudienceRequests
{
    /// <summary>Returns the validation errors by field. Empty if the request is valid.</summary>
    public static FieldErrors Validate(
        this AudienceRequest sent, string[] traits, AudienceGraph others, string currency, bool needsName,
        out CheckedCondition? valid)
    {
        var purpose = CleanText.Clean(sent.Purpose)?.ToLowerInvariant();
        var problems = sent.ValidateOtherFields(needsName, purpose);
        valid = null;
        var condition = sent.Condition ?? "";
        if ((MoneyLiterals.CheckCurrency(condition, currency)?.ToString() ?? EventFunctions.FindError(condition)
            ?? others.Resolve(ref condition, sent.Name)) is { } error)
        {
            problems["condition"] = [error];
            return problems;
        }

        var fields = new CustomerFields(traits, condition);
        if (!fields.Language.TryCompile(condition, out var rule, out var errors))
        {
            problems["condition"] =
            [
                .. errors.Select(diagnostic => diagnostic.ToString()),
                .. errors.Any(diagnostic => diagnostic.Code == "unknown-feature")
                    ? [$"Fields are {string.Join(", ", fields.All.Select(field => field.Name))}."]
                    : Array.Empty<string>(),
                .. errors.Where(diagnostic => diagnostic.Code == "unknown-function").Take(1).Select(_ =>
                    "Audiences also have count_events, minutes_since, count_cart, interest and in_audience."),
            ];
            return problems;
        }

        var reach = ConditionReach.Analyse(fields, rule);
        if (condition.Contains('\0') || fields.All.Any(field => field.Argument?.Contains('\0') == true)
            || rule.Parts.OfType<TextLiteral>().Any(text => text.Value.Contains('\0')))
        {
            problems["condition"] = ["It contains the character U+0000."];
        }
        else if (rule.Lists.Count > 0)
        {
            problems["condition"] = ["There are no lists here: write values, such as city in (\"Brest\", \"Rennes\")."];
        }
        else if (reach == Reach.Nobody)
        {
            problems["condition"] =
                ["It can never hold, whatever customers do. Check its values.", .. ValueHints.Find(fields, rule)];
        }

        valid = problems.Count == 0
            ? new CheckedCondition(purpose!, condition, fields, rule, reach == Reach.Everybody) : null;
        return problems;
    }

    private static FieldErrors ValidateOtherFields(this AudienceRequest sent, bool needsName, string? purpose)
    {
        var problems = new FieldErrors();
        if (needsName && CleanText.Clean(sent.Name) is not { Length: <= CleanText.MaxIdLength })
        {
            problems["name"] = ["Give it a name of 1 to 100 characters."];
        }

        if (purpose is not { Length: <= CleanText.MaxIdLength })
        {
            problems["purpose"] =
                ["Say what you contact its members for, such as \"marketing\": only those who consented to it are in."];
        }

        if (sent.ControlShare is not (>= 0 and <= 0.5))
        {
            problems["controlShare"] = ["Must be 0 to 0.5, such as 0.1 for a tenth of the members."];
        }

        return problems;
    }
}

/// <summary>A validated audience condition.</summary>
/// <param name="Purpose">The normalized, lower-case purpose.</param>
/// <param name="Text">The condition as it is stored.</param>
/// <param name="Fields">The fields that it was compiled with.</param>
/// <param name="Rule">The compiled condition.</param>
/// <param name="MatchesEverybody">Whether the condition is always true.</param>
internal sealed record CheckedCondition(
    string Purpose, string Text, CustomerFields Fields, CompiledRule Rule, bool MatchesEverybody);
