using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Ecom.Training.Models;
using Ecom.Training.Runs;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Training.Monitoring;

/// <summary>Queues runs that retrain a champion with its own configuration.</summary>
internal sealed class RetrainingStore(
    NpgsqlDataSource database, RunStore runs, IOptions<TrainingOptions> options, TimeProvider clock)
{
    // How long scheduled retraining waits after a data check has stopped a run.
    private static readonly TimeSpan _dataCheckPause = TimeSpan.FromHours(6);

    /// <summary>Models with a champion, by name.</summary>
    public async Task<IReadOnlyList<ServedModel>> ListServedAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select a.model, v.trainer, newest.trained_at as refreshed_at, newest.data_set::text as newest_data_set
            from aliases a
            join versions v on v.model = a.model and v.version = a.version
            cross join lateral (
                select trained_at, data_set
                from versions n
                where n.model = a.model and n.trainer = v.trainer and n.options = v.options
                order by n.version desc
                limit 1) newest
            where a.alias = 'champion'
            order by a.model
            """;

        return await database.QueryAsync<ServedModel>(Sql, null, cancellation);
    }

    /// <summary>Returns whether a model has no champion and no open run, and when its last run was queued.</summary>
    public async Task<(bool IsMissing, DateTime? TriedAt)> ReadFirstModelStateAsync(
        string model, CancellationToken cancellation)
    {
        const string Sql = """
            select not exists (select from aliases where model = @model and alias = 'champion')
                    and not exists (select from runs where model = @model and state in ('queued', 'running')),
                (select max(queued_at) from runs where model = @model)
            """;

        return await database.QuerySingleAsync<(bool, DateTime?)>(Sql, new { model }, cancellation);
    }

    /// <summary>
    /// Queues a run with the champion's configuration, if there is one, to start
    /// <see cref="TrainingOptions.RetrainPause"/> after the last run with the same reason. If that run is still queued,
    /// it also satisfies this request.
    /// </summary>
    /// <remarks>
    /// The run is postponed rather than dropped, because a drift or a suspension is reported only once.
    /// </remarks>
    public async Task QueueAfterPauseAsync(NpgsqlConnection connection, NewRun run, CancellationToken cancellation)
    {
        const string Lock = "select from models where name = @Model for update";
        const string Earlier = """
            select count(*) filter (where state = 'queued') > 0, max(started_at)
            from runs
            where model = @Model and reason = @Reason
            """;

        await connection.ExecuteAsync(Lock, new { run.Model }, cancellation);
        var (isWaiting, startedAt) = await connection.QuerySingleAsync<(bool, DateTime?)>(
            Earlier, new { run.Model, run.Reason }, cancellation);
        if (!isWaiting)
        {
            var champion = await ModelStore.FindChampionAsync(connection, run.Model, cancellation);
            DateTimeOffset? due = startedAt + options.Value.RetrainPause;
            var again = run with
            {
                Trainer = champion?.Trainer ?? run.Trainer,
                Options = champion?.Options ?? run.Options,
                NotBefore = due > clock.GetUtcNow() ? due : null,
            };
            await runs.QueueAsync(connection, again, cancellation);
        }
    }

    /// <summary>Queues such a run in a new transaction, unless the message is a duplicate.</summary>
    public async Task QueueAfterPauseAsync(InboxEntry entry, NewRun run, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await entry.TryRecordAsync(connection, cancellation))
        {
            await QueueAfterPauseAsync(connection, run, cancellation);
            await connection.CommitAsync(cancellation);
        }
    }

    /// <summary>
    /// Queues a run with the champion's configuration in a new transaction, unless it was trained recently.
    /// </summary>
    public async Task QueueUnlessRecentAsync(
        string model, string reason, string requestedBy, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await QueueUnlessRecentAsync(connection, model, reason, requestedBy, cancellation);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>
    /// Queues a run with the champion's configuration in the connection's transaction, unless the model has no champion
    /// or that configuration had a run within <see cref="TrainingOptions.RetrainPause"/>, or data checks have just
    /// stopped one. A <see cref="FallbackQuery"/> is followed by a run of the model that it substitutes for.
    /// </summary>
    /// <returns>True when a run was queued.</returns>
    public async Task<bool> QueueUnlessRecentAsync(
        NpgsqlConnection connection,
        string model,
        string reason,
        string requestedBy,
        CancellationToken cancellation)
    {
        const string Sql = """
            select exists (
                select from aliases a
                join versions v on v.model = a.model and v.version = a.version
                join runs r on r.model = v.model and r.trainer = v.trainer and r.options = v.options
                where a.model = models.name and a.alias = 'champion' and r.queued_at > @since)
                or exists (select from runs where run_id = models.stopped_run_id and ended_at > @stoppedSince)
            from models
            where name = @model
            """;

        // The lock needs its own statement, so that the query sees a run that was queued while it waited.
        await connection.ExecuteAsync("select from models where name = @model for update", new { model }, cancellation);
        var since = clock.GetUtcNow() - options.Value.RetrainPause;
        var stoppedSince = clock.GetUtcNow() - _dataCheckPause;
        var busy = await connection.QuerySingleOrDefaultAsync<bool?>(
            Sql, new { model, since, stoppedSince }, cancellation);
        if (busy is not false
            || await ModelStore.FindChampionAsync(connection, model, cancellation) is not { } champion)
        {
            return false;
        }

        var run = NewRun.From(champion, reason, requestedBy);
        var isQueued = await runs.QueueAsync(connection, run, cancellation);
        if (await FallbackQuery.FindReplacedAsync(connection, champion, cancellation) is { } replaced)
        {
            await runs.QueueAsync(
                connection,
                run with { RunId = Guid.NewGuid(), Trainer = replaced.Trainer, Options = replaced.Options },
                cancellation);
        }

        return isQueued;
    }
}

/// <summary>A served model with the data that determines whether it is retrained.</summary>
internal sealed record ServedModel
{
    public required string Model { get; init; }

    /// <summary>Trainer of the champion.</summary>
    public required string Trainer { get; init; }

    /// <summary>
    /// When the champion's configuration was last trained successfully. Runs with other configurations do not count.
    /// </summary>
    public required DateTimeOffset RefreshedAt { get; init; }

    /// <summary>The data set of the newest version with the champion's configuration.</summary>
    public required string NewestDataSet { get; init; }
}
