using Ecom.Shops;
using Microsoft.Extensions.Options;

namespace Ecom.Fraud.Rules;

/// <summary>Works out the rule versions that follow from the settings and the shop's choice of defaults.</summary>
internal sealed class ConfiguredRules(IOptions<FraudOptions> options, IConfiguration configuration, Shop shop)
{
    private const string Author = RuleLifecycle.Configuration;

    private IConfigurationSection Settings => configuration.GetSection($"{FraudOptions.Section}:Rules");

    private Dictionary<string, RuleOptions> Rules => DefaultRules.ForCurrency(shop.BaseCurrency, options.Value.Rules);

    /// <summary>Returns whether the shop has changed its rules in any way, by the API or in the settings.</summary>
    public bool IsChanged(IReadOnlyList<StoredRule> stored) => Settings.Exists() || stored.Any(rule =>
        !options.Value.Rules.ContainsKey(rule.Code)
        || (rule.Author, rule.Approver ?? Author, rule.RetiredBy ?? Author) != (Author, Author, Author));

    /// <summary>Returns the choice of a shop that has none yet. Only a new shop starts with the defaults.</summary>
    public DefaultsChoice CreateChoice(IReadOnlyList<StoredRule> stored)
    {
        var differing =
            from rule in Rules
            where DefaultRules.IsWeighted(rule.Key) && (rule.Value.Enabled || !Settings.GetSection(rule.Key).Exists())
                && FindConfigured(rule.Key, stored)?.ToNamed().Rule != rule.Value.ToDefinition()
            select rule.Key;
        return stored.Count == 0
            ? new DefaultsChoice { State = "current", EarlierState = "current" }
            : new DefaultsChoice { State = "offered", Frozen = IsChanged(stored) ? [.. differing] : [] };
    }

    /// <summary>Returns the versions to write, in order.</summary>
    /// <param name="choice">The shop's choice of defaults.</param>
    /// <param name="stored">All stored versions, newest first.</param>
    /// <param name="now">The current time.</param>
    public IEnumerable<StoredRule> GetChanges(
        DefaultsChoice choice, IReadOnlyList<StoredRule> stored, DateTimeOffset now) =>
        from configured in Rules
        let code = configured.Key
        let rule = Select(code, configured.Value, choice, stored)

        // A new shop has the earlier defaults as retired versions, so that programs can still refer to them.
        from changed in stored.Count == 0 && !rule.Enabled && DefaultRules.Earlier.ContainsKey(code)
            ? RuleLifecycle.Retire(RuleLifecycle.Draft(code, rule.ToDefinition(), null, Author, now), Author, now)
                .Changed
            : RuleLifecycle.ApplyConfiguration(code, rule, [.. stored.Where(one => one.Code == code)], now)
        select changed;

    private static StoredRule? FindConfigured(string code, IReadOnlyList<StoredRule> stored) =>
        stored.FirstOrDefault(rule => rule.Code == code && rule.Author == Author);

    private RuleOptions Select(string code, RuleOptions rule, DefaultsChoice choice, IReadOnlyList<StoredRule> stored)
    {
        var settings = Settings.GetSection(code);
        var isFrozen = choice.Frozen.Contains(code);
        var kept = isFrozen ? FindConfigured(code, stored) : null;
        if (kept is not null)
        {
            rule = rule with { When = kept.When, Weight = kept.Weight, Action = kept.Action, Text = kept.Text };
            settings.Bind(rule);
        }

        return choice.IsInUse || settings.Exists() ? rule
            : choice.HadGraded ? rule with { Enabled = DefaultRules.WasGraded(code, Settings) }
            : rule with { Enabled = DefaultRules.IsWeighted(code) && (!isFrozen || kept is not null) };
    }
}

/// <summary>Which default rules a shop uses. <see cref="DefaultsOffer"/> describes the states.</summary>
internal sealed record DefaultsChoice
{
    public required string State { get; init; }

    /// <summary>The shop's response to the earlier graded defaults. Without those, it has the weighted ones.</summary>
    public string EarlierState { get; init; } = "offered";

    public string? ProposedBy { get; init; }

    /// <summary>The weighted defaults that a shop with changed rules had in another form, or not at all.</summary>
    public string[] Frozen { get; init; } = [];

    public bool IsInUse => State is "current" or "accepted";

    public bool HadGraded => EarlierState is "current" or "accepted";

    public bool IsOpen => State is "offered" or "proposed";
}
