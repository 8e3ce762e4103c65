using System.Text.Json;
using Ecom.Recommendation.Placements;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Experiments;

/// <summary>Stores each draw of the control group as a row of the table <c>experiments</c>.</summary>
internal sealed class ControlGroupStore(ChangeStore changes, TimeProvider clock)
{
    /// <summary>Ends the running group and starts another, unless the settings are the same.</summary>
    public Task PutAsync(ControlGroupSettings settings, string who, CancellationToken cancellation) =>
        changes.RunAsync(connection => PutAsync(connection, settings, who, cancellation), cancellation);

    private static object Describe(ControlGroupSettings settings) =>
        new { settings.Share, Shows = settings.Share > 0 ? settings.Shows : null };

    private async Task<bool> PutAsync(
        NpgsqlConnection connection, ControlGroupSettings settings, string who, CancellationToken cancellation)
    {
        // No other experiment can have a space in its name.
        const string Sql = $"""
            update experiments
            set state = 'stopped', version = version + 1, stopped_at = @now, changed_by = @who, changed_at = @now
            where state = 'running' and {ExperimentStore.IsControlGroup};
            insert into experiments (name, version, state, body, started_at, changed_by, changed_at)
            select 'Control group ' || count(*) + 1, 1, 'running', @body::jsonb, @now, @who, @now
            from experiments where {ExperimentStore.IsControlGroup}
            having @Share > 0
            """;

        var running = await ExperimentStore.FindControlGroupAsync(connection, cancellation);
        var (before, after) = (Describe(running.ToControlGroup()), Describe(settings));
        await connection.AuditAsync("control-group", before, after, cancellation);
        if (before.Equals(after))
        {
            return false;
        }

        var now = clock.GetUtcNow();
        var body = JsonSerializer.Serialize(settings.ToPlan(who), JsonSerializerOptions.Web);
        await connection.ExecuteAsync(Sql, new { settings.Share, body, who, now }, cancellation);
        var change = new Change
        {
            Kind = "experiment",
            Subject = ControlGroup.AllPlacements,
            Version = 1,
            Action = settings.Share > 0 ? "started" : "stopped",
            ChangedBy = who,
            ChangedAt = now,
        };
        await ChangeStore.AddAsync(connection, change, cancellation);
        return true;
    }
}
