namespace Ecom.Fraud.Rules;

/// <summary>The state transitions of rule versions. They have no side effects: the caller stores the result.</summary>
internal static class RuleLifecycle
{
    /// <summary>The author and approver of rules that come from the configuration.</summary>
    public const string Configuration = "configuration";

    /// <summary>Creates the first version of a rule as a draft.</summary>
    public static StoredRule Draft(
        string code, RuleDefinition definition, string? note, string author, DateTimeOffset now) => new()
        {
            Code = code,
            Version = 1,
            State = "draft",
            When = definition.When,
            Weight = definition.Weight,
            Points = definition.Points,
            Group = definition.Group,
            Action = definition.Action,
            Text = definition.Text,
            Note = note,
            Author = author,
            Approver = null,
            CreatedAt = now,
            ShadowAt = null,
            ActivatedAt = null,
            RetiredAt = null,
            RetiredBy = null,
        };

    /// <summary>Only a key may approve its own version, and only if no other key could.</summary>
    public static bool MayApproveOwn(bool isPerson, int clients) => !isPerson && clients <= 1;

    /// <summary>
    /// Returns whether a transition changes the active rules other than by approving a colleague's new version.
    /// </summary>
    public static bool NeedsSecondPerson(StoredRule target, RuleTransition transition) => transition.Change switch
    {
        "retired" or "rolled back" => target.State == "active",
        "activated" => target.ActivatedAt is not null || target.Author == Configuration,
        _ => false,
    };

    /// <summary>Activates a version and retires the previously active one.</summary>
    /// <param name="versions">All versions of the rule.</param>
    /// <param name="rule">The version to activate.</param>
    /// <param name="approver">The approving client, which must differ from the author.</param>
    /// <param name="mayApproveOwn">Whether the author may approve, because there is no other client.</param>
    /// <param name="now">The current time.</param>
    public static RuleTransition Activate(
        IReadOnlyList<StoredRule> versions,
        StoredRule rule,
        string approver,
        bool mayApproveOwn,
        DateTimeOffset now)
    {
        if (rule.State == "active")
        {
            return RuleTransition.Rejected("The version is already active.");
        }

        return rule.Author == approver && !mayApproveOwn
            ? RuleTransition.Rejected($"'{approver}' wrote it: another client with the fraud scope must approve it.")
            : new RuleTransition("activated", [.. Retired(versions, approver, now), Active(rule, approver, now)]);
    }

    /// <summary>Puts a version in shadow mode. The previous shadow version becomes a draft again.</summary>
    public static RuleTransition Shadow(IReadOnlyList<StoredRule> versions, StoredRule rule, DateTimeOffset now) =>
        rule.State is "active" or "shadow"
            ? RuleTransition.Rejected($"It is {(rule.State == "active" ? "active" : "in the shadow")}.")
            : new RuleTransition(
                "shadowed",
                [
                    .. versions.Where(other => other.State == "shadow").Select(other => other with { State = "draft" }),
                    rule with { State = "shadow", ShadowAt = now },
                ]);

    /// <summary>Retires a version.</summary>
    public static RuleTransition Retire(StoredRule rule, string by, DateTimeOffset now) => rule.State == "retired"
        ? RuleTransition.Rejected("The version is already retired.")
        : new RuleTransition("retired", [rule with { State = "retired", RetiredAt = now, RetiredBy = by }]);

    /// <summary>Reactivates the latest earlier version that was once active. It needs no new approval.</summary>
    public static RuleTransition RollBack(
        IReadOnlyList<StoredRule> versions, StoredRule active, string by, DateTimeOffset now)
    {
        var earlier = versions.FirstOrDefault(
            rule => rule.Version < active.Version && rule.ActivatedAt is not null);
        return earlier is null
            ? RuleTransition.Rejected("No earlier version was ever active: retire it instead.")
            : new RuleTransition(
                "rolled back", [.. Retired(versions, by, now), Active(earlier, earlier.Approver, now)]);
    }

    /// <summary>Returns the versions that change when the service starts with the rule in its configuration.</summary>
    /// <remarks>
    /// Once a person has activated or retired a version, the team owns the rule and the configuration only adds drafts.
    /// </remarks>
    public static IEnumerable<StoredRule> ApplyConfiguration(
        string code, RuleOptions configured, IReadOnlyList<StoredRule> versions, DateTimeOffset now)
    {
        var isTeamOwned = versions.Any(rule =>
            (rule.ActivatedAt is not null && rule.Approver != Configuration)
            || (rule.RetiredBy is not null && rule.RetiredBy != Configuration));
        if (!configured.Enabled)
        {
            return isTeamOwned ? [] : Retired(versions, Configuration, now);
        }

        var known = versions.FirstOrDefault(rule => rule.Author == Configuration);
        var isKnown = known?.ToNamed().Rule == configured.ToDefinition();
        if (isKnown && (isTeamOwned || versions.Any(rule => rule.State == "active")))
        {
            return [];
        }

        var newest = versions.Count == 0 ? 0 : versions[0].Version;
        var rule = isKnown
            ? known!
            : Draft(code, configured.ToDefinition(), null, Configuration, now) with { Version = newest + 1 };
        return isTeamOwned ? [rule] : [.. Retired(versions, Configuration, now), Active(rule, Configuration, now)];
    }

    private static StoredRule Active(StoredRule rule, string? approver, DateTimeOffset now) => rule with
    {
        State = "active",
        Approver = approver,
        ActivatedAt = now,
        RetiredAt = null,
        RetiredBy = null,
    };

    private static IEnumerable<StoredRule> Retired(
        IReadOnlyList<StoredRule> versions, string by, DateTimeOffset now) =>
        versions.Where(rule => rule.State == "active")
            .Select(rule => rule with { State = "retired", RetiredAt = now, RetiredBy = by });
}

/// <summary>The effect of a state transition on the versions of a rule.</summary>
/// <param name="Change">The name of the change: activated, shadowed, retired or rolled back.</param>
/// <param name="Changed">The changed versions, in the order in which to write them.</param>
/// <param name="Rejection">The reason why the transition was rejected, or null if it was not.</param>
internal sealed record RuleTransition(string Change, IReadOnlyList<StoredRule> Changed, string? Rejection = null)
{
    public static RuleTransition Rejected(string reason) => new("", [], reason);
}
