using System.Text.RegularExpressions;
using Ecom.Import.Tables;
using F23.StringSimilarity;

namespace Ecom.Import.Mappings;

/// <summary>Validates a mapping before it is used.</summary>
public static class MappingCheck
{
    private const int MaxScale = 10_000;

    private static readonly Dictionary<string, string[]> _meanings = new(StringComparer.Ordinal)
    {
        [Targets.Status] = ["sale", "none", "refund"],
        [Targets.PaymentStatus] = ["sale", "none", "refund"],
        [Targets.Type] = ["sale", "none", "refund"],
        ["active"] = ["yes", "no"],
        ["available"] = ["yes", "no"],
        ["hidden"] = ["yes", "no"],
        ["unpublished"] = ["yes", "no"],
        ["unsearchable"] = ["yes", "no"],
        ["backorders"] = ["yes", "no"],
        ["marketing"] = ["yes", "no", "unconfirmed"],
        ["succeeded"] = ["yes", "no"],
        ["disputed"] = ["yes", "no"],
    };

    /// <exception cref="SetupException">A field, time zone, meaning or regular expression is invalid.</exception>
    public static void Validate(Mapping mapping, string path)
    {
        var named = mapping.Fields.Keys.Concat(mapping.Always.Keys).Concat(mapping.Words.Keys)
            .Concat(mapping.Extract.Keys).Concat(mapping.Capitals.Keys).Concat(mapping.Scale.Keys);
        if (named.FirstOrDefault(target => !Targets.IsKnown(target)) is { } unknown)
        {
            var nearest = Targets.All.MinBy(known => new Levenshtein().Distance(known, unknown.ToLowerInvariant()));
            throw new SetupException(
                $"{path}, {mapping.Name}: there is no field '{unknown}'. The nearest is '{nearest}'.");
        }

        if (mapping.Scale.Values.Any(factor => factor is <= 0 or > MaxScale)
            || mapping.DecimalSeparator is not (null or '.' or ','))
        {
            throw new SetupException($"{path}, {mapping.Name}: a scale must be above 0 and at most {MaxScale}, and "
                + "decimalSeparator must be a point or a comma.");
        }

        _ = mapping.Dates is { } dates ? DateFormat.Parse(dates) : null;
        if (mapping.Ask?.Except(["amountPer", "discount", "tax"]).FirstOrDefault() is { } question)
        {
            throw new SetupException(
                $"{path}, {mapping.Name}: ask takes amountPer, discount and tax, not '{question}'.");
        }

        if (mapping.TimeZone is { } zone && !TimeZoneInfo.TryFindSystemTimeZoneById(zone, out _))
        {
            throw new SetupException($"{path}, {mapping.Name}: '{zone}' is not a time zone such as Europe/Berlin.");
        }

        foreach (var (target, meanings) in _meanings)
        {
            var wrong = mapping.Words.GetValueOrDefault(target)?.Values
                .FirstOrDefault(meaning => meaning.Length > 0 && !meanings.Contains(meaning));
            if (wrong is not null)
            {
                throw new SetupException($"{path}, {mapping.Name}: a word of '{target}' means "
                    + $"{string.Join(" or ", meanings)}, not '{wrong}'.");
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
                throw new SetupException(
                    $"{path}, {mapping.Name}: '{expression}' is no regular expression ({exception.Message}).",
                    exception);
            }
        }
    }
}
