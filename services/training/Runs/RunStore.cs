using System.Text.Json;
using Ecom.Hosting.Http;
using Ecom.Messaging;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Ecom.Training.Models;
using Ecom.Training.Tasks;
using Npgsql;

namespace Ecom.Training.Runs;

/// <summary>Stores training runs in the table <c>runs</c>.</summary>
internal sealed class RunStore(NpgsqlDataSource database, AutomaticAuditWriter audit, TimeProvider clock)
{
    private const string Columns = """
        position, run_id, trainer, model, reason, requested_by, options::text as options, state, progress, stage, log,
        error, cancel_requested, attempt, owner, data_set::text as data_set,
        predictions::text as predictions, trace_parent, queued_at, started_at,
        ended_at, data_checks::text as data_checks, ignore_data_checks
        """;

    static RunStore()
    {
        JsonColumn.Map<JsonElement>();
        JsonColumn.Map<DataSet>();
        JsonColumn.Map<IReadOnlyList<DataCheckResult>>();
        JsonColumn.Map<IReadOnlyList<PredictedFit>>();
    }

    public static SortFields<string> Sorts { get; } = new(
        ("queuedAt", "position"), ("model", "model"), ("trainer", "trainer"), ("state", "state"),
        ("duration", "ended_at - started_at"));

    /// <summary>
    /// Queues a run in the connection's transaction, if there is one. An existing run with the same ID is unchanged.
    /// </summary>
    /// <returns>False if the run already existed.</returns>
    public async Task<bool> QueueAsync(NpgsqlConnection connection, NewRun run, CancellationToken cancellation)
    {
        const string Sql = """
            with model as (
                insert into models (name) values (@Model) on conflict do nothing
            )
            insert into runs (
                run_id, trainer, model, reason, requested_by, options, trace_parent, queued_at, not_before, stage,
                ignore_data_checks)
            values (
                @RunId, @Trainer, @Model, @Reason, @RequestedBy, @Options::jsonb, @TraceParent, @Now,
                @NotBefore, @Stage, @IgnoreDataChecks)
            on conflict (run_id) do nothing
            """;

        var isNew = await connection.ExecuteAsync(
            Sql,
            new
            {
                run.RunId,
                run.Trainer,
                run.Model,
                run.Reason,
                run.RequestedBy,
                run.Options,
                run.TraceParent,
                run.NotBefore,
                run.IgnoreDataChecks,
                Stage = run.NotBefore is { } start ? $"waiting until {start:u} (RetrainPause)" : "waiting",
                Now = clock.GetUtcNow(),
            },
            cancellation) == 1;
        if (isNew)
        {
            var after = new { run.Model, run.Trainer, Options = JsonElement.Parse(run.Options), run.IgnoreDataChecks };
            await audit.WriteAsync(connection, "StartRun", $"run:{run.RunId}", after, run.Reason, cancellation);
        }

        return isNew;
    }

    /// <summary>Queues a run on a new connection.</summary>
    public async Task<bool> QueueAsync(NewRun run, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (!await QueueAsync(connection, run, cancellation))
        {
            return false;
        }

        await connection.CommitAsync(cancellation);
        return true;
    }

    /// <summary>Queues the run that a message requests, unless the message is a duplicate.</summary>
    public async Task QueueOnceAsync(InboxEntry entry, NewRun run, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await entry.TryRecordAsync(connection, cancellation))
        {
            await QueueAsync(connection, run, cancellation);
            await connection.CommitAsync(cancellation);
        }
    }

    /// <summary>
    /// Queues the runs whose trainer is not already waiting, if their model has no champion or only the first one from
    /// live events, which has seen part of the history at most.
    /// </summary>
    public async Task QueueFirstAsync(InboxEntry entry, IEnumerable<NewRun> runs, CancellationToken cancellation)
    {
        const string IsNeeded = """
            select not exists (
                    select from aliases a join versions using (model, version) join runs using (run_id)
                    where a.model = @Model and alias = 'champion' and requested_by is distinct from 'first-model')
                and not exists (select from runs where trainer = @Trainer and state = 'queued')
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        foreach (var run in await entry.TryRecordAsync(connection, cancellation) ? runs : [])
        {
            if (await connection.ExecuteScalarAsync<bool>(IsNeeded, new { run.Model, run.Trainer }, cancellation))
            {
                await QueueAsync(connection, run, cancellation);
            }
        }

        await connection.CommitAsync(cancellation);
    }

    /// <summary>Removes the runs of some trainers that an import has queued, and that have not begun.</summary>
    public static Task DropImportedAsync(NpgsqlConnection connection, string[] trainers, CancellationToken cancellation)
    {
        const string Sql =
            "delete from runs where state = 'queued' and requested_by = 'import' and trainer = any(@trainers)";

        return connection.ExecuteAsync(Sql, new { trainers }, cancellation);
    }

    public async Task<RunRow?> FindAsync(Guid runId, CancellationToken cancellation)
    {
        return await database.QuerySingleOrDefaultAsync<RunRow>(
            $"select {Columns} from runs where run_id = @runId", new { runId }, cancellation);
    }

    /// <summary>Returns the last failure of each data check that a person or a first import accepted.</summary>
    public async Task<IReadOnlyList<AcceptedFailure>> ListAcceptedFailuresAsync(
        string model, CancellationToken cancellation)
    {
        const string Sql = """
            select c.name, max(v.version), max(least(c."checkedTo", v.trained_at))
            from runs r
            join versions v using (run_id)
            cross join jsonb_to_recordset(r.data_checks) as c (name text, status text, "checkedTo" timestamptz)
            where r.model = @model and (r.ignore_data_checks or r.requested_by = 'import') and c.status = 'failed'
            group by c.name
            """;

        var rows = await database.QueryAsync<(string Name, int Version, DateTime To)>(Sql, new { model }, cancellation);
        return rows.ConvertAll(row => new AcceptedFailure(row.Name, row.Version, row.To));
    }

    /// <summary>Runs, newest first.</summary>
    /// <param name="state">Only those in this state; null for all.</param>
    /// <param name="trainer">Only those of this trainer; null for all.</param>
    /// <param name="before">Only those with a smaller position; null for the newest.</param>
    /// <param name="limit">Maximum number.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<RunRow>> ListAsync(
        string? state, string? trainer, long? before, int limit, CancellationToken cancellation)
    {
        const string Sql = $"""
            select {Columns}
            from runs
            where (@state::text is null or state = @state)
              and (@trainer::text is null or trainer = @trainer)
              and (@before::bigint is null or position < @before)
            order by position desc
            limit @limit
            """;

        return await database.QueryAsync<RunRow>(Sql, new { state, trainer, before, limit }, cancellation);
    }

    /// <summary>Returns a page of runs in one of the <see cref="Sorts"/>, and the number on all pages.</summary>
    public async Task<(IReadOnlyList<RunRow> Runs, long Total)> ListSortedAsync(
        string? state, string? trainer, string sort, long offset, int limit, CancellationToken cancellation)
    {
        const string Matching = """
            from runs where (@state::text is null or state = @state) and (@trainer::text is null or trainer = @trainer)
            """;

        var arguments = new { state, trainer, offset, limit };
        var runs = await database.QueryAsync<RunRow>(
            $"select {Columns} {Matching} order by {Sorts.ToSql(sort)}, position desc offset @offset limit @limit",
            arguments,
            cancellation);
        return (runs, await database.ExecuteScalarAsync<long>($"select count(*) {Matching}", arguments, cancellation));
    }

    /// <summary>Returns the models that have a run to start or to take over.</summary>
    public async Task<IReadOnlyList<string>> ListModelsWithWorkAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select model
            from runs
            where state in ('queued', 'running') and (not_before is null or not_before <= @Now)
            group by model
            order by min(position)
            """;

        return [.. await database.QueryAsync<string>(Sql, new { Now = clock.GetUtcNow() }, cancellation)];
    }

    /// <summary>
    /// Claims the next run of a model whose lease the caller holds. A run that is still "running" has lost its owner,
    /// because an owner would hold that lease.
    /// </summary>
    public async Task<RunRow?> ClaimAsync(string model, string owner, CancellationToken cancellation)
    {
        const string Sql = $"""
            update runs
            set state = 'running', owner = @owner, attempt = attempt + 1, started_at = @Now, progress = 0,
                stage = 'starting', log = ''
            where run_id = (
                select run_id from runs
                where model = @model and state in ('queued', 'running') and (not_before is null or not_before <= @Now)
                order by state desc, position
                limit 1)
            returning {Columns}
            """;

        return await database.QuerySingleOrDefaultAsync<RunRow>(
            Sql, new { model, owner, Now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>Saves the progress of a run.</summary>
    /// <returns>True if the run should be cancelled or no longer belongs to this owner.</returns>
    public async Task<bool> ReportAsync(
        Guid runId, string owner, RunProgress progress, string log, CancellationToken cancellation)
    {
        const string Sql = """
            update runs
            set progress = @Share, stage = @Stage, log = @log, predictions = @Predictions::jsonb,
                data_checks = @DataChecks::jsonb
            where run_id = @runId and owner = @owner and state = 'running'
            returning cancel_requested
            """;

        return await database.QuerySingleOrDefaultAsync<bool?>(
            Sql,
            new
            {
                runId,
                owner,
                progress.Share,
                progress.Stage,
                log,
                DataChecks = progress.DataChecks is null
                    ? null
                    : JsonSerializer.Serialize(progress.DataChecks, JsonSerializerOptions.Web),
                Predictions = progress.Predictions is null
                    ? null
                    : JsonSerializer.Serialize(progress.Predictions, JsonSerializerOptions.Web),
            },
            cancellation) ?? true;
    }

    /// <summary>Ends a run that this owner holds.</summary>
    /// <returns>False if another owner has taken over the run, in which case the caller must change nothing.</returns>
    public async Task<bool> EndAsync(
        NpgsqlConnection connection, Guid runId, string owner, RunEnd end, CancellationToken cancellation)
    {
        const string Sql = """
            update runs
            set state = @State, stage = @Stage, progress = case when @State = 'succeeded' then 1 else progress end,
                error = @Error, log = @Log, data_set = @DataSet::jsonb, ended_at = @Now, owner = null
            where run_id = @runId and owner = @owner and state = 'running'
            """;

        return await connection.ExecuteAsync(
            Sql,
            new
            {
                runId,
                owner,
                end.State,
                Stage = end.State,
                end.Error,
                end.Log,
                DataSet = end.DataSet is null ? null : JsonSerializer.Serialize(end.DataSet, JsonSerializerOptions.Web),
                Now = clock.GetUtcNow(),
            },
            cancellation) == 1;
    }

    public async Task<bool> EndAsync(Guid runId, string owner, RunEnd end, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        var isEnded = await EndAsync(connection, runId, owner, end, cancellation);
        if (isEnded && end.IsStoppedByChecks)
        {
            var model = await connection.ExecuteScalarAsync<string>(
                """
                update models set stopped_run_id = run_id from runs where run_id = @runId and name = model
                returning name
                """,
                new { runId },
                cancellation);
            await audit.WriteAsync(
                connection, "FailDataChecks", $"model:{model}", new { runId }, end.Error, cancellation);
        }

        await connection.CommitAsync(cancellation);
        return isEnded;
    }

    /// <summary>Returns a run to the queue when its owner stops, without counting the attempt.</summary>
    public async Task RequeueAsync(Guid runId, string owner, CancellationToken cancellation)
    {
        const string Sql = """
            update runs
            set state = 'queued', owner = null, attempt = attempt - 1, stage = 'waiting', progress = 0
            where run_id = @runId and owner = @owner and state = 'running'
            """;

        await database.ExecuteAsync(Sql, new { runId, owner }, cancellation);
    }

    /// <summary>Cancels a queued run immediately, or signals the owner of a running one to cancel it.</summary>
    /// <returns>The run afterwards; null if there is none.</returns>
    public async Task<RunRow?> CancelAsync(Guid runId, CancellationToken cancellation)
    {
        const string Sql = """
            update runs
            set cancel_requested = true,
                state = case when state = 'queued' then 'cancelled' else state end,
                stage = case when state = 'queued' then 'cancelled' else stage end,
                ended_at = case when state = 'queued' then @Now else ended_at end
            where run_id = @runId and state in ('queued', 'running')
            """;

        await using (var connection = await database.OpenTransactionAsync(cancellation))
        {
            if (await connection.ExecuteAsync(Sql, new { runId, Now = clock.GetUtcNow() }, cancellation) == 1)
            {
                await connection.AuditAsync(
                    $"run:{runId}", new { Cancelled = false }, new { Cancelled = true }, cancellation);
            }

            await connection.CommitAsync(cancellation);
        }

        return await FindAsync(runId, cancellation);
    }
}
