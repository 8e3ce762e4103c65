using Dapper;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Lists;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Rules;

/// <summary>Stores rule versions and their states: draft, shadow, active and retired.</summary>
internal sealed class RuleStore(NpgsqlDataSource database, ChangeLogStore changes)
{
    /// <summary>The maximum number of active and shadow rules together.</summary>
    public const int MaxLive = 200;

    private const string Columns = """
        code, version, state, expression as "when", weight, action, text, note, author, approver, created_at,
        shadow_at, activated_at, retired_at, retired_by, points, evidence_group as "group"
        """;

    /// <summary>Returns the versions in the given states, ordered by code and version.</summary>
    public async Task<IReadOnlyList<StoredRule>> ListAsync(
        IReadOnlyList<string> states, CancellationToken cancellation)
    {
        const string Sql = $"select {Columns} from rules where state = any(@states) order by code, version";

        return [.. await database.QueryAsync<StoredRule>(Sql, new { states = states.ToArray() }, cancellation)];
    }

    /// <summary>Returns the versions that are not retired, and the newest version of each rule without one.</summary>
    public async Task<IReadOnlyList<StoredRule>> ListCurrentAsync(CancellationToken cancellation)
    {
        const string Sql = $"""
            select {Columns} from rules
            where state <> 'retired' or not exists (
                select from rules other
                where other.code = rules.code and (other.state <> 'retired' or other.version > rules.version))
            order by code, version
            """;

        var rules = await database.QueryAsync<StoredRule>(Sql, null, cancellation);
        return [.. rules.Select(rule => rule.WithDescription())];
    }

    /// <summary>Returns the versions of a rule, newest first. Empty if the rule does not exist.</summary>
    public async Task<IReadOnlyList<StoredRule>> ListVersionsAsync(string code, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await ReadVersionsAsync(connection, code, cancellation);
    }

    /// <summary>Returns a version, or null if it does not exist.</summary>
    public async Task<StoredRule?> FindAsync(string code, int version, CancellationToken cancellation) =>
        (await ListVersionsAsync(code, cancellation)).FirstOrDefault(rule => rule.Version == version);

    /// <summary>Adds the next version of a rule, as a draft.</summary>
    public Task<StoredRule> DraftAsync(
        string code, RuleDefinition definition, string? note, string author, CancellationToken cancellation) =>
        changes.RunAsync(
            async (connection, now) =>
            {
                var before = await ReadVersionsAsync(connection, code, cancellation);
                var draft = RuleLifecycle.Draft(code, definition, note, author, now) with
                {
                    Version = before.Count == 0 ? 1 : before[0].Version + 1,
                };
                await WriteAsync(connection, draft, ("drafted", author, now), cancellation);
                await connection.AuditAsync(
                    $"rule:{code}", before is [var old, ..] ? ToAudit(old) : null, ToAudit(draft), cancellation, note);
                return draft;
            },
            cancellation);

    /// <summary>Gives each rule that differs from its latest configured version a new version.</summary>
    public Task ApplyConfigurationAsync(
        IReadOnlyDictionary<string, RuleOptions> configured, CancellationToken cancellation) => changes.RunAsync(
        async (connection, now) =>
        {
            var stored = (await ReadAllAsync(connection, cancellation)).ToLookup(rule => rule.Code);
            var changed = configured
                .SelectMany(rule => RuleLifecycle.ApplyConfiguration(rule.Key, rule.Value, [.. stored[rule.Key]], now))
                .ToList();
            foreach (var rule in changed)
            {
                await WriteAsync(connection, rule, (rule.State, RuleLifecycle.Configuration, now), cancellation);
            }

            return changed;
        },
        cancellation);

    /// <summary>Applies a state transition to the versions of a rule.</summary>
    /// <param name="code">The rule code.</param>
    /// <param name="version">The target version, or null for the active one.</param>
    /// <param name="by">The client that makes the change.</param>
    /// <param name="move">
    /// Returns the changed versions, with the one to respond with last, or the reason for a rejection.
    /// </param>
    /// <param name="cancellation">Cancels the change.</param>
    public Task<ChangeResult<StoredRule>> TransitionAsync(
        string code,
        int? version,
        string by,
        Func<IReadOnlyList<StoredRule>, StoredRule, DateTimeOffset, RuleTransition> move,
        CancellationToken cancellation) => changes.RunAsync(
        async (connection, now) =>
        {
            var versions = await ReadVersionsAsync(connection, code, cancellation);
            var target = versions.FirstOrDefault(
                rule => version is null ? rule.State == "active" : rule.Version == version);
            if (target is null)
            {
                return versions.Count > 0 && version is null
                    ? new ChangeResult<StoredRule>(null, "The rule has no active version.")
                    : default;
            }

            var transition = move(versions, target, now);
            if (transition.Rejection is null && await ExceedsLimitAsync(connection, transition, cancellation))
            {
                return new ChangeResult<StoredRule>(
                    null, $"{MaxLive} rules are active or in shadow, the maximum: retire one first.");
            }

            var known = await CounterCache.ReadAsync(connection, cancellation);
            if (transition.Changed.Select(one => Validate(one, known)).OfType<string>().FirstOrDefault() is { } problem)
            {
                return new ChangeResult<StoredRule>(null, problem);
            }

            if (RuleLifecycle.NeedsSecondPerson(target, transition)
                && await changes.RequireSecondPersonAsync(
                    connection, (code, target.Version), (transition.Change, by, now), cancellation) is { } waiting)
            {
                return new ChangeResult<StoredRule>(null, waiting);
            }

            foreach (var (index, changed) in transition.Changed.Index())
            {
                var change = index == transition.Changed.Count - 1 ? transition.Change : changed.State;
                await WriteAsync(connection, changed, (change, by, now), cancellation);
                var before = versions.First(rule => rule.Version == changed.Version);
                await connection.AuditAsync($"rule:{code}", ToAudit(before), ToAudit(changed), cancellation);
            }

            return new ChangeResult<StoredRule>(
                transition.Changed.Count > 0 ? transition.Changed[^1] : null, transition.Rejection);
        },
        cancellation);

    /// <summary>Returns all versions of all rules, the newest of each rule first.</summary>
    public static Task<List<StoredRule>> ReadAllAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.QueryAsync<StoredRule>(
            $"select {Columns} from rules order by code, version desc", null, cancellation);

    private static object ToAudit(StoredRule rule) => new
    {
        rule.Version,
        rule.State,
        Condition = rule.When,
        rule.Action,
        rule.Weight,
        rule.Points,
        rule.Group,
        rule.Text,
    };

    // A rule may use a feature that no longer exists. If it were activated, it would be skipped and protect nothing.
    private static string? Validate(StoredRule rule, CounterSet known)
    {
        if (rule.State is not ("active" or "shadow"))
        {
            return null;
        }

        var definition = rule.ToNamed().Rule;
        var problems = definition.Validate(out _);
        return problems.Count == 0
            ? CounterMatching.FindProblem(definition, known) ?? CounterMatching.FindFilling(definition, known)
            : $"Version {rule.Version} can no longer be used: draft it again. "
                + string.Join(' ', problems.Values.SelectMany(problem => problem));
    }

    private static async Task<bool> ExceedsLimitAsync(
        NpgsqlConnection connection, RuleTransition transition, CancellationToken cancellation)
    {
        const string Sql = "select count(*) from rules where state in ('active', 'shadow')";

        var added = transition.Changed.Count(rule => rule.State is "active" or "shadow");
        var live = await connection.ExecuteScalarAsync<long>(Sql, null, cancellation);
        return added > 0 && live + added - (transition.Changed.Count - added) > MaxLive;
    }

    /// <summary>Returns the versions of a rule, newest first.</summary>
    private static async Task<IReadOnlyList<StoredRule>> ReadVersionsAsync(
        NpgsqlConnection connection, string code, CancellationToken cancellation)
    {
        const string Sql = $"select {Columns} from rules where code = @code order by version desc";

        var versions = await connection.QueryAsync<StoredRule>(Sql, new { code }, cancellation);
        return [.. versions.Select(rule => rule.WithDescription())];
    }

    /// <summary>Writes a version and its audit entry in the current transaction.</summary>
    public static async Task WriteAsync(
        NpgsqlConnection connection,
        StoredRule rule,
        (string Change, string By, DateTime At) audit,
        CancellationToken cancellation)
    {
        const string Sql = """
            insert into rules (
                code, version, state, expression, weight, action, text, note, author, approver, created_at,
                shadow_at, activated_at, retired_at, retired_by, points, evidence_group)
            values (
                @Code, @Version, @State, @When, @Weight, @actionName, @Text, @Note, @Author, @Approver, @CreatedAt,
                @ShadowAt, @ActivatedAt, @RetiredAt, @RetiredBy, @Points, @Group)
            on conflict (code, version) do update
            set state = excluded.state,
                approver = excluded.approver,
                shadow_at = excluded.shadow_at,
                activated_at = excluded.activated_at,
                retired_at = excluded.retired_at,
                retired_by = excluded.retired_by
            """;

        var arguments = new DynamicParameters(rule);
        arguments.Add("actionName", rule.Action.ToString());
        await connection.ExecuteAsync(Sql, arguments, cancellation);
        await ChangeLogStore.RecordAsync(connection, ("rule", rule.Code, rule.Version), audit, cancellation);
    }
}
