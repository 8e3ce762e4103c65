using Ecom.Fraud.Lists;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Rules;

/// <summary>Applies the default and configured rules, and stores the shop's response to new defaults.</summary>
internal sealed class DefaultRuleStore(ChangeLogStore changes, ConfiguredRules configured)
{
    /// <summary>Gives each rule that differs from its latest configured version a new version.</summary>
    public Task ApplyConfigurationAsync(CancellationToken cancellation) =>
        ChangeAsync(RuleLifecycle.Configuration, (choice, _) => new(choice), cancellation);

    public Task<DefaultsOffer> ReadAsync(CancellationToken cancellation) =>
        changes.RunAsync((connection, now) => ReadOfferAsync(connection, now, cancellation), cancellation);

    /// <summary>Changes the choice and the rules in one transaction.</summary>
    /// <param name="by">The client that makes the change.</param>
    /// <param name="move">Returns the next choice, given the current one and whether the rules are changed.</param>
    /// <param name="cancellation">Cancels the change.</param>
    public Task<ChangeResult<DefaultsOffer>> ChangeAsync(
        string by, Func<DefaultsChoice, bool, ChangeResult<DefaultsChoice>> move, CancellationToken cancellation)
    {
        const string Save = """
            insert into default_rules (merged, state, proposed_by, frozen)
            values (@State, @EarlierState, @ProposedBy, @Frozen)
            on conflict (is_only_row) do update
            set merged = excluded.merged, state = excluded.state, proposed_by = excluded.proposed_by
            """;

        return changes.RunAsync<ChangeResult<DefaultsOffer>>(
            async (connection, now) =>
            {
                var (before, stored) = await ReadChoiceAsync(connection, cancellation);
                var (after, rejection) = move(before, configured.IsChanged(stored));
                if (after is null)
                {
                    return new(null, rejection);
                }

                var isRollback = (before.IsInUse && !after.IsInUse) || before.HadGraded != after.HadGraded;
                if (isRollback && await changes.RequireSecondPersonAsync(
                    connection, ("default rules", null), ("rolled back", by, now), cancellation) is { } waiting)
                {
                    return new(null, waiting);
                }

                await connection.ExecuteAsync(Save, after, cancellation);
                foreach (var rule in configured.GetChanges(after, stored, now))
                {
                    await RuleStore.WriteAsync(connection, rule, (rule.State, by, now), cancellation);
                }

                if (after != before)
                {
                    await connection.AuditAsync(
                        "default-rules:graded", new { before.State }, new { after.State }, cancellation);
                }

                return new(await ReadOfferAsync(connection, now, cancellation));
            },
            cancellation);
    }

    private async Task<(DefaultsChoice Choice, List<StoredRule> Stored)> ReadChoiceAsync(
        NpgsqlConnection connection, CancellationToken cancellation)
    {
        var stored = await RuleStore.ReadAllAsync(connection, cancellation);
        var choice = await connection.QuerySingleOrDefaultAsync<DefaultsChoice>(
            "select merged as state, state as earlier_state, proposed_by, frozen from default_rules",
            null,
            cancellation);
        return (choice ?? configured.CreateChoice(stored), stored);
    }

    private async Task<DefaultsOffer> ReadOfferAsync(
        NpgsqlConnection connection, DateTime now, CancellationToken cancellation)
    {
        var (choice, stored) = await ReadChoiceAsync(connection, cancellation);
        var changed = configured.GetChanges(choice with { State = "accepted" }, stored, now)
            .OrderBy(rule => rule.Code, StringComparer.Ordinal).ToLookup(rule => rule.State, rule => rule.ToNamed());
        var active = stored.Where(rule => rule.State == "active").Select(rule => rule.ToNamed());
        return new DefaultsOffer
        {
            State = choice.State,
            ProposedBy = choice.ProposedBy,
            NeedsApproval = configured.IsChanged(stored),
            Added = [.. changed["active"]],
            Retired = [.. changed["retired"]],
            Kept = [.. active.Except(changed["retired"])],
        };
    }
}
