using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Ecom.Shops.Tables;

namespace Ecom.Fraud.Rules;

/// <summary>A default rule of this or an earlier release.</summary>
/// <param name="Code">Its code.</param>
/// <param name="Description">What it looks for, without the values of a payment. Null for a weighted rule.</param>
/// <param name="Rule">Its definition. A weighted rule has its amounts in euros.</param>
/// <param name="Successor">The rule that does its job in the next set of defaults, if one does.</param>
/// <param name="Evidence">The group of a weighted rule, within which only the strongest counts.</param>
internal sealed record DefaultRule(
    string Code, string? Description, RuleOptions Rule, string? Successor = null, string? Evidence = null)
{
    public bool IsWeighted => Rule.Points is null;
}

/// <summary>The rules that the settings start from: the defaults, and those of earlier releases switched off.</summary>
internal static partial class DefaultRules
{
    private const long CentsPerEuro = 100;

    /// <summary>The former defaults, which shops and their settings may still use. They never change.</summary>
    public static IReadOnlyDictionary<string, DefaultRule> Earlier { get; } = ReadEarlier();

    /// <summary>The evidence group of each weighted rule that has one.</summary>
    public static IReadOnlyDictionary<string, string> Evidence { get; } =
        Earlier.Values.Where(one => one.Evidence is not null).ToDictionary(one => one.Code, one => one.Evidence!);

    private static Dictionary<string, DefaultRule> All { get; } =
        GradedRules.All.Concat(Earlier.Values).ToDictionary(one => one.Code);

    // The earlier graded rules, by the default that they were merged into.
    private static ILookup<string, DefaultRule> Families { get; } =
        Earlier.Values.Where(one => one is { IsWeighted: false, Successor: not null }).ToLookup(one => one.Successor!);

    public static Dictionary<string, RuleOptions> Create() => All.Values.ToDictionary(
        one => one.Code,
        one => one.Rule with { When = ToMinorUnits(one, CentsPerEuro), Enabled = !Earlier.ContainsKey(one.Code) });

    /// <summary>Returns null unless the code and the condition are those of a graded default.</summary>
    public static string? Describe(string code, string when) =>
        All.GetValueOrDefault(code) is { } known && known.Rule.When == when ? known.Description : null;

    public static bool IsWeighted(string code) => Earlier.GetValueOrDefault(code)?.IsWeighted == true;

    /// <summary>Returns whether a rule without settings of its own belongs to the earlier graded defaults.</summary>
    public static bool WasGraded(string code, IConfiguration settings) =>
        !IsWeighted(code) && !Families.Contains(code) && !IsPredecessorDisabled(code, settings);

    /// <summary>Prepares the rules before the settings are bound, so that earlier settings keep their effect.</summary>
    /// <remarks>
    /// Changing an earlier rule switches it on, and disabling a weighted one disables its successor. A family stays
    /// unmerged if the settings concern one of its members. A shop's own rule inherits nothing from a graded rule with
    /// the same code.
    /// </remarks>
    public static void Prepare(FraudOptions options, IConfiguration configuration)
    {
        var settings = configuration.GetSection($"{FraudOptions.Section}:Rules");
        bool IsSet(string code) => settings.GetSection(code).Exists();
        foreach (var family in Families.Where(
            members => members.Any(one => IsSet(one.Code) || IsPredecessorDisabled(one.Code, settings))))
        {
            options.Rules[family.Key].Enabled = IsSet(family.Key);
            foreach (var member in family)
            {
                options.Rules[member.Code].Enabled = true;
            }
        }

        foreach (var (code, known) in All)
        {
            var own = settings.GetSection(code);
            var isReplaced = !known.IsWeighted && own["When"] is not null && own["Text"] is not null
                && own["Points"] is null && (own["Weight"] ?? own["Action"]) is not null;
            var isEnabled = (options.Rules[code].Enabled || IsSet(code)) && !IsPredecessorDisabled(code, settings);
            options.Rules[code] = isReplaced ? new RuleOptions() : options.Rules[code] with { Enabled = isEnabled };
        }
    }

    /// <summary>
    /// Returns the configured rules, with the amounts in unchanged default conditions converted to the shop's currency.
    /// </summary>
    public static Dictionary<string, RuleOptions> ForCurrency(
        string currency, IReadOnlyDictionary<string, RuleOptions> configured) => configured.ToDictionary(
        rule => rule.Key,
        rule => Earlier.GetValueOrDefault(rule.Key) is { } known && ToMinorUnits(known, CentsPerEuro) == rule.Value.When
            ? rule.Value with { When = ToMinorUnits(known, Currencies.MinorUnitsPerEuro(currency)) }
            : rule.Value);

    private static bool IsPredecessorDisabled(string code, IConfiguration settings) => Earlier.Values.Any(
        one => one.IsWeighted && one.Successor == code && !settings.GetValue($"{one.Code}:Enabled", true));

    private static string ToMinorUnits(DefaultRule known, long euro) => Euros().Replace(
        known.Rule.When, found => $"{long.Parse(found.Groups[1].ValueSpan, CultureInfo.InvariantCulture) * euro}");

    private static Dictionary<string, DefaultRule> ReadEarlier()
    {
        using var stream = typeof(DefaultRules).Assembly.GetManifestResourceStream("EarlierRules.json")!;
        return JsonSerializer.Deserialize<DefaultRule[]>(stream)!.ToDictionary(one => one.Code);
    }

    [GeneratedRegex("([0-9]+) EUR")]
    private static partial Regex Euros();
}
