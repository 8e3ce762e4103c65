using Ecom.Contracts.Payments;
using Ecom.Features.Payments;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Lists;
using Ecom.Hosting.Jobs;
using Ecom.Shops;
using Microsoft.Extensions.Options;

namespace Ecom.Fraud.Rules;

/// <summary>
/// Caches the rules and lists on each replica. The snapshot is replaced atomically, so a payment never sees two
/// versions.
/// </summary>
internal sealed partial class CurrentRules(
    ChangeLogStore changes,
    RuleStore rules,
    CounterCache counters,
    RuleSetStore sets,
    ListStore lists,
    Shop shop,
    IOptions<FraudOptions> options,
    ILogger<CurrentRules> logger)
    : PollingCache("the rules", TimeSpan.FromSeconds(1), logger)
{
    private volatile RulesSnapshot? _snapshot;

    public override IReadOnlyList<string> Tables => ["rule_changes"];

    /// <summary>The current snapshot.</summary>
    public RulesSnapshot Snapshot =>
        _snapshot ?? throw new InvalidOperationException("The rules have not been loaded yet.");

    /// <summary>Applies the configured rules and loads the snapshot before the first payment is assessed.</summary>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await rules.ApplyConfigurationAsync(options.Value.Rules, cancellationToken);
        await RefreshAsync(cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var currency = shop.BaseCurrency;
        var newest = await changes.ReadNewestAsync(cancellation);
        if (newest == _snapshot?.Change && _snapshot.Active.Currency == currency)
        {
            return;
        }

        var stored = await rules.ListAsync(["active", "shadow"], cancellation);
        await counters.RefreshAsync(cancellation);
        var known = await lists.ListAsync(cancellation);
        var live = stored.Where(IsUsable).ToLookup(rule => rule.State, rule => rule.ToNamed());
        var active = new RuleSet(new RuleSetContent
        {
            Features = FraudFeatures.Set.Version,
            ReviewAt = options.Value.ReviewAt,
            BlockAt = options.Value.BlockAt,
            Currency = currency,
            Rules = [.. live["active"], .. known.Where(list => list.Action is not null).Select(NamedRule.FromList)],
        });
        if (active.Version != _snapshot?.Active.Version)
        {
            await sets.SaveAsync(active, cancellation);
            LogInForce(active.Version, active.Rules.Count);
        }

        _snapshot = new RulesSnapshot
        {
            Change = newest,
            Active = active,
            Shadows = [.. live["shadow"].Select(ShadowRule.From)],
            Lists = ListIndex.Create(await lists.ReadLiveAsync(cancellation)),
            AllowLists = [.. known.Where(list => list.Action == RuleAction.Allow).Select(list => list.Name)],
        };
    }

    // A rule may use a feature that no longer exists. It must not prevent the other rules from running.
    private bool IsUsable(StoredRule rule)
    {
        var problems = rule.ToNamed().Rule.Validate(out _);
        if (CounterMatching.FindProblem(rule.ToNamed().Rule, counters.Current) is { } unknown)
        {
            problems.TryAdd("when", [unknown]);
        }

        if (problems.Count > 0)
        {
            LogUnusable(rule.Code, rule.Version, string.Join(' ', problems.Values.SelectMany(problem => problem)));
        }

        return problems.Count == 0;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Version} is active: {Count} rules")]
    private partial void LogInForce(string version, int count);

    [LoggerMessage(Level = LogLevel.Error, Message = "Rule {Code} version {Version} is skipped: {Reason}")]
    private partial void LogUnusable(string code, int version, string reason);
}

/// <summary>A snapshot of the rules and lists.</summary>
internal sealed record RulesSnapshot
{
    /// <summary>The position of the latest change that the snapshot includes.</summary>
    public required long Change { get; init; }

    /// <summary>The active rules.</summary>
    public required RuleSet Active { get; init; }

    /// <summary>The shadow rules, which are evaluated but do not affect decisions.</summary>
    public required IReadOnlyList<ShadowRule> Shadows { get; init; }

    public required ListIndex Lists { get; init; }

    public IReadOnlyList<string> AllowLists { get; init; } = [];

    /// <summary>Returns the list entries that match. A guest is not allowed for the customer's sake.</summary>
    public IEnumerable<ListHit> FindHits(
        PaymentAttempted payment, IReadOnlyDictionary<string, string> texts, DateTimeOffset now) => Lists
            .FindHits(texts, now)
            .Where(hit => !(payment.IsGuest && hit.Value == payment.CustomerId && AllowLists.Contains(hit.List)));

    /// <summary>Returns the shadow rules that match a payment, as code@version.</summary>
    public IReadOnlyList<string> MatchShadows(PaymentFacts facts)
    {
        if (Shadows.Count == 0)
        {
            return [];
        }

        var slots = RuleSchema.ToSlots(facts);
        return [.. Shadows.Where(shadow => slots.Matches(shadow.Rule)).Select(shadow => shadow.Name)];
    }
}
