using System.Text.Json;
using Ecom.Recommendation.Placements;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Experiments;

/// <summary>Stores experiments and their states in the table <c>experiments</c>.</summary>
internal sealed class ExperimentStore(NpgsqlDataSource database, ChangeStore changes, TimeProvider clock)
{
    public const string IsControlGroup = $"body ->> 'placement' = '{ControlGroup.AllPlacements}'";

    private const string Columns = """
        select number, name, version, state, body::text as plan, stopped_arms, winner, started_at, stopped_at,
               changed_by, changed_at
        from experiments
        """;

    private const string RunningControlGroup = $"{Columns} where state = 'running' and {IsControlGroup}";

    static ExperimentStore() => JsonColumn.Map<ExperimentPlan>();

    public static Task<Experiment?> FindControlGroupAsync(
        NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.QuerySingleOrDefaultAsync<Experiment>(RunningControlGroup, null, cancellation);

    /// <summary>All experiments except control groups, newest first.</summary>
    public Task<IReadOnlyList<Experiment>> ReadAllAsync(CancellationToken cancellation) =>
        ReadAsync($"where not {IsControlGroup} order by number desc", null, cancellation);

    public Task<IReadOnlyList<Experiment>> ReadRunningAsync(CancellationToken cancellation) =>
        ReadAsync($"where state = 'running' and not {IsControlGroup}", null, cancellation);

    /// <summary>The past and present control groups, newest first.</summary>
    public Task<IReadOnlyList<Experiment>> ReadControlGroupsAsync(CancellationToken cancellation) =>
        ReadAsync($"where {IsControlGroup} order by number desc", null, cancellation);

    public Task<Experiment?> FindControlGroupAsync(CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<Experiment>(RunningControlGroup, null, cancellation);

    public async Task<Experiment?> FindAsync(string name, CancellationToken cancellation) =>
        (await ReadAsync($"where name = @name and not {IsControlGroup}", new { name }, cancellation)).SingleOrDefault();

    /// <summary>Adds or changes a draft.</summary>
    /// <returns>False if the experiment has already started, because visitors would change arms.</returns>
    public async Task<bool> PutDraftAsync(
        string name, ExperimentPlan plan, string who, CancellationToken cancellation)
    {
        const string Sql = """
            insert into experiments (name, version, state, body, changed_by, changed_at)
            values (@name, 1, 'draft', @body::jsonb, @who, @now)
            on conflict (name) do update
            set version = experiments.version + 1, body = excluded.body, changed_by = excluded.changed_by,
                changed_at = excluded.changed_at
            where experiments.state = 'draft'
            """;

        var body = JsonSerializer.Serialize(plan, JsonSerializerOptions.Web);
        return await ChangeAsync(
            name, "drafted", Sql, new { name, body, who, now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>Starts a draft.</summary>
    /// <returns>False when it is not a draft.</returns>
    /// <exception cref="PostgresException">
    /// A unique violation, if another experiment is running on the placement.
    /// </exception>
    public Task<bool> StartAsync(string name, string who, CancellationToken cancellation)
    {
        const string Sql = """
            update experiments
            set state = 'running', version = version + 1, started_at = @now, changed_by = @who, changed_at = @now
            where name = @name and state = 'draft'
            """;

        return ChangeAsync(name, "started", Sql, new { name, who, now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>Stops a running experiment, with or without a winner.</summary>
    public Task<bool> StopAsync(string name, string? winner, string who, CancellationToken cancellation)
    {
        const string Sql = $"""
            update experiments
            set state = 'stopped', version = version + 1, winner = @winner, stopped_at = @now, changed_by = @who,
                changed_at = @now
            where name = @name and state = 'running' and not {IsControlGroup}
            """;

        return ChangeAsync(
            name, "stopped", Sql, new { name, winner, who, now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>Stops one arm of a running experiment.</summary>
    /// <returns>False when it is stopped already.</returns>
    public Task<bool> StopArmAsync(string name, string arm, string who, CancellationToken cancellation)
    {
        const string Sql = """
            update experiments
            set stopped_arms = stopped_arms || @arm, version = version + 1, changed_by = @who, changed_at = @now
            where name = @name and state = 'running' and not @arm = any(stopped_arms)
            """;

        return ChangeAsync(
            name, $"arm {arm} stopped", Sql, new { name, arm, who, now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>Stops an experiment and sets its winner, within <see cref="ChangeStore.RunAsync"/>.</summary>
    /// <returns>False if another experiment is running on its placement.</returns>
    public Task<bool> ConcludeAsync(
        NpgsqlConnection connection, string name, string winner, string who, CancellationToken cancellation)
    {
        const string Sql = """
            update experiments
            set state = 'stopped', version = version + 1, winner = @winner, stopped_at = coalesce(stopped_at, @now),
                changed_by = @who, changed_at = @now
            where name = @name and not exists (
                select from experiments other
                where other.state = 'running' and other.name <> @name
                  and other.body ->> 'placement' = experiments.body ->> 'placement')
            """;

        return ChangeAsync(
            connection, name, "applied", Sql, new { name, winner, who, now = clock.GetUtcNow() }, cancellation);
    }

    private Task<bool> ChangeAsync(
        string name, string action, string sql, object parameters, CancellationToken cancellation) =>
        changes.RunAsync(
            connection => ChangeAsync(connection, name, action, sql, parameters, cancellation), cancellation);

    private static async Task<bool> ChangeAsync(
        NpgsqlConnection connection,
        string name,
        string action,
        string sql,
        object parameters,
        CancellationToken cancellation)
    {
        var before = await connection.QuerySingleOrDefaultAsync<Experiment>(
            $"{Columns} where name = @name", new { name }, cancellation);
        if (await connection.ExecuteAsync(sql, parameters, cancellation) == 0)
        {
            return false;
        }

        var row = await connection.QuerySingleAsync<Experiment>(
            $"{Columns} where name = @name", new { name }, cancellation);
        var change = new Change
        {
            Kind = "experiment",
            Subject = name,
            Version = row.Version,
            Action = action,
            Body = JsonElement.Parse(await connection.QuerySingleAsync<string>(
                "select body::text from experiments where name = @name", new { name }, cancellation)),
            ChangedBy = row.ChangedBy,
            ChangedAt = row.ChangedAt,
        };
        await ChangeStore.AddAsync(connection, change, cancellation);
        await connection.AuditAsync($"experiment:{name}", Describe(before), Describe(row), cancellation);
        return true;
    }

    private static object? Describe(Experiment? row) => row?.Plan is not { } plan ? null : new
    {
        row.State,
        row.Winner,
        plan.Placement,
        plan.Owner,
        plan.Hypothesis,
        plan.Metric,
        plan.Share,
        plan.WindowHours,
        plan.Alpha,
        plan.PlannedVisitors,
        plan.Arms,
        plan.GuardRails,
    };

    private async Task<IReadOnlyList<Experiment>> ReadAsync(
        string where, object? parameters, CancellationToken cancellation) =>
        await database.QueryAsync<Experiment>($"{Columns} {where}", parameters, cancellation);
}
