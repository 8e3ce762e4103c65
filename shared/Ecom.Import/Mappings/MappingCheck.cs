using System.Text.RegularExpressions;
using Ecom.Import.Tables;
using F23.StringSimilarity;

namespace Ecom.Import.Mappings;

/// <summary>Validates a mapping before it is used.</summary>
public static class MappingCheck
{
    private const int MaxScale = 10_000;

    /// <exception cref="SetupException">A field, time zone, meaning or regular expression is invalid.</exception>
    public static void Validate(Mapping mapping, string path)
    {
        var named = mapping.Fields.Keys.Concat(mapping.Always.Keys).Concat(mapping.Words.Keys)
            .Concat(mapping.Extract.Keys).Concat(mapping.Capitals.Keys).Concat(mapping.Scale.Keys);
        if (named.FirstOrDefault(target => !Targets.IsKnown(target)) is { } unknown)
        {
            var nearest = Targets.All.MinBy(known => new Levenshtein().Distance(known, unknown.ToLowerInvariant()));
            throw Invalid($"there is no field '{unknown}'. The nearest is '{nearest}'.");
        }

        if (mapping.Scale.Values.Any(factor => factor is <= 0 or > MaxScale)
            || mapping.DecimalSeparator is not (null or '.' or ','))
        {
            throw Invalid($"a scale must be above 0 and at most {MaxScale}, and "
                + "decimalSeparator must be a point or a comma.");
        }

        _ = mapping.Dates is { } dates ? DateFormat.Parse(dates) : null;
        if (mapping.Ask?.Except(["amountPer", "discount", "tax"]).FirstOrDefault() is { } question)
        {
            throw Invalid($"ask takes amountPer, discount and tax, not '{question}'.");
        }

        if (mapping.TimeZone is { } zone && !TimeZoneInfo.TryFindSystemTimeZoneById(zone, out _))
        {
            throw Invalid($"'{zone}' is not a time zone such as Europe/Berlin.");
        }

        foreach (var (target, words) in mapping.Words)
        {
            if (GetMeanings(target) is { } known && words?.Values.Except(["", .. known]).FirstOrDefault() is { } wrong)
            {
                throw Invalid($"a word of '{target}' means {string.Join(" or ", known)}, not '{wrong}'.");
            }
        }

        var expressions = mapping.Extract.Values.Concat(mapping.Capitals.Values);
        foreach (var expression in mapping.Fees is { } fees ? expressions.Append(fees) : expressions)
        {
            try
            {
                _ = new Regex(expression, RegexOptions.NonBacktracking);
            }
            catch (Exception exception) when (exception is ArgumentException or NotSupportedException)
            {
                throw Invalid($"'{expression}' is no regular expression ({exception.Message}).");
            }
        }

        SetupException Invalid(string problem) => new($"{path}, {mapping.Name}: {problem}");
    }

    // Returns null for a field whose words may mean anything.
    private static string[]? GetMeanings(string target) => target switch
    {
        Targets.Status or Targets.PaymentStatus or Targets.Type => ["sale", "none", "refund"],
        "active" or "available" or "hidden" or "unpublished" or "unsearchable" or "backorders" => ["yes", "no"],
        "succeeded" or "disputed" => ["yes", "no"],
        "marketing" => ["yes", "no", "unconfirmed"],
        _ => null,
    };
}
