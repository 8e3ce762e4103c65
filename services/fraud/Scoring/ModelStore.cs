using System.Text.Json;
using Ecom.Contracts.Features;
using Ecom.Contracts.Models;
using Ecom.Fraud.Payments;
using Ecom.Messaging;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Scoring;

/// <summary>Stores the served model versions, their roles and their audit log.</summary>
internal sealed class ModelStore(NpgsqlDataSource database, Outbox outbox, TimeProvider clock)
{
    /// <summary>The name recorded in the audit log for automatic suspensions and resumptions.</summary>
    public const string Guard = "drift guard";

    private const string InsertModel = """
        insert into models (version, trainer, artefact_path, artefact_sha256, known_at)
        values (@Version, @Trainer, @ArtefactPath, @ArtefactSha256, @now)
        on conflict (version) do nothing;
        """;

    /// <summary>
    /// Makes a promoted version the champion and clears any suspension. An older promotion is ignored.
    /// </summary>
    public async Task PromoteAsync(ModelPromoted promoted, CancellationToken cancellation)
    {
        const string Sql = $"""
            {InsertModel}
            with switched as (
                insert into model_roles (role, version, since)
                values ('champion', @Version, @PromotedAt)
                on conflict (role) do update
                set version = excluded.version, since = excluded.since, suspended_at = null, suspended_because = null,
                    suspended_by = null, trusted_at = null, drift = null
                where model_roles.since < excluded.since
                returning version
            )
            insert into model_changes (version, change, made_by, made_at)
            select version, 'promoted', @PromotedBy, @now from switched;
            delete from model_roles
            where role = 'challenger' and version = (select version from model_roles where role = 'champion');
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await connection.ExecuteAsync(
            Sql,
            new
            {
                promoted.Version,
                promoted.Trainer,
                promoted.ArtefactPath,
                promoted.ArtefactSha256,
                PromotedAt = promoted.PromotedAt.UtcDateTime,
                promoted.PromotedBy,
                now = clock.GetUtcNow().UtcDateTime,
            },
            cancellation);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>Makes a version the challenger, unless it is already the champion.</summary>
    /// <param name="challenger">The version, or null to remove the challenger.</param>
    /// <param name="cancellation">Cancels the write.</param>
    public async Task SetChallengerAsync(StoredModel? challenger, CancellationToken cancellation)
    {
        const string Clear = "delete from model_roles where role = 'challenger'";
        const string Sql = $"""
            {InsertModel}
            with switched as (
                insert into model_roles (role, version, since)
                select 'challenger', @Version, @now
                where not exists (select from model_roles where role = 'champion' and version = @Version)
                on conflict (role) do update set version = excluded.version, since = excluded.since
                where model_roles.version < excluded.version
                returning version
            )
            insert into model_changes (version, change, made_by, made_at)
            select version, 'challenging', 'training', @now from switched;
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await connection.ExecuteAsync(
            challenger is null ? Clear : Sql,
            new
            {
                challenger?.Version,
                challenger?.Trainer,
                challenger?.ArtefactPath,
                challenger?.ArtefactSha256,
                now = clock.GetUtcNow().UtcDateTime,
            },
            cancellation);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>Suspends the champion, so that only rules are used.</summary>
    /// <returns>
    /// False if the version is not the champion or is already suspended. A manual suspension can replace an automatic
    /// one.
    /// </returns>
    public Task<bool> SuspendAsync(int version, string reason, string by, CancellationToken cancellation) =>
        SetSuspendedAsync(
            version, suspended: true, reason,
            connection => SuspendAsync(connection, version, reason, by, clock.GetUtcNow(), cancellation), cancellation);

    /// <summary>
    /// Resumes a suspended model. After a manual resumption, the model is no longer suspended automatically.
    /// </summary>
    /// <returns>False if the version is not the champion or is not suspended.</returns>
    public async Task<bool> ResumeAsync(int version, string reason, string by, CancellationToken cancellation)
    {
        const string Sql = """
            with resumed as (
                update model_roles set suspended_at = null, suspended_because = null, suspended_by = null,
                    trusted_at = case when @by = @Guard then trusted_at else @now end
                where role = 'champion' and version = @version and suspended_at is not null
                returning version
            )
            insert into model_changes (version, change, reason, made_by, made_at)
            select version, 'resumed', @reason, @by, @now from resumed
            """;

        var arguments = new { version, reason, by, Guard, now = clock.GetUtcNow().UtcDateTime };
        return await SetSuspendedAsync(
            version, suspended: false, reason,
            async connection => await connection.ExecuteAsync(Sql, arguments, cancellation) > 0, cancellation);
    }

    /// <summary>
    /// Stores the champion's drift and suspends it if a reason is given. A new suspension or alarm requests a training
    /// run.
    /// </summary>
    /// <param name="champion">The champion.</param>
    /// <param name="drift">The measured drift.</param>
    /// <param name="reason">The reason to suspend the model, or null if there is none.</param>
    /// <param name="cancellation">Cancels the write.</param>
    /// <returns>Whether this call suspended the model.</returns>
    public async Task<bool> SaveDriftAsync(
        ModelRole champion, ModelDrift drift, string? reason, CancellationToken cancellation)
    {
        const string SaveDrift = """
            update model_roles set drift = @drift::jsonb where role = 'champion' and version = @Version
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await connection.ExecuteAsync(
            SaveDrift,
            new { champion.Version, drift = JsonSerializer.Serialize(drift, JsonSerializerOptions.Web) },
            cancellation);
        var isSuspended = reason is not null && await SuspendAsync(
            connection, champion.Version, reason, Guard, drift.MeasuredAt, cancellation);
        var isNewAlarm = drift.Alarm is not null && champion.ReadDrift()?.Alarm is null;
        var runId = PaymentIds.Training(champion.Version, drift.MeasuredAt);
        if (isNewAlarm)
        {
            // The training service names its run after this message, so the request below adds no second run.
            var detected = new FeatureDriftDetected
            {
                Model = CurrentModels.Name,
                Version = champion.Version,
                Feature = "score",
                Statistic = "psi",
                Value = drift.Score,
                Threshold = drift.Threshold.GetValueOrDefault(),
                SampleSize = drift.Payments,
                DetectedAt = drift.MeasuredAt,
            };
            await outbox.AddAsync(connection, [new OutboxMessage(runId, detected)], cancellation);
        }

        if (isSuspended || isNewAlarm)
        {
            // One run per suspension or alarm. The training service deduplicates runs by id.
            var request = new TrainModel
            {
                RunId = runId,
                Trainer = champion.Trainer,
                Reason = "drift",
                RequestedAt = drift.MeasuredAt,
                Retrain = true,
            };
            await outbox.AddAsync(connection, [new OutboxMessage(Guid.CreateVersion7(), request)], cancellation);
        }

        await connection.CommitAsync(cancellation);
        return isSuspended;
    }

    public async Task<IReadOnlyList<ModelRole>> ReadRolesAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select role, version, trainer, artefact_path, artefact_sha256, since, suspended_at, suspended_because,
                suspended_by, trusted_at, drift::text as drift
            from model_roles join models using (version)
            """;

        return await database.QueryAsync<ModelRole>(Sql, null, cancellation);
    }

    /// <returns>Null if the version was never served.</returns>
    public async Task<StoredModel?> FindAsync(int version, CancellationToken cancellation)
    {
        return await database.QuerySingleOrDefaultAsync<StoredModel>(
            "select version, trainer, artefact_path, artefact_sha256 from models where version = @version",
            new { version },
            cancellation);
    }

    /// <summary>Returns the audit log, newest first.</summary>
    public async Task<IReadOnlyList<ModelChange>> ListChangesAsync(int limit, CancellationToken cancellation)
    {
        const string Sql = """
            select version, change, reason, made_by, made_at from model_changes order by position desc limit @limit
            """;

        return await database.QueryAsync<ModelChange>(Sql, new { limit }, cancellation);
    }

    private async Task<bool> SetSuspendedAsync(
        int version,
        bool suspended,
        string reason,
        Func<NpgsqlConnection, Task<bool>> change,
        CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (!await change(connection))
        {
            return false;
        }

        await connection.AuditAsync(
            "model:fraud", new { version, suspended = !suspended }, new { version, suspended }, cancellation, reason);
        await connection.CommitAsync(cancellation);
        return true;
    }

    private static async Task<bool> SuspendAsync(
        NpgsqlConnection connection,
        int version,
        string reason,
        string by,
        DateTimeOffset now,
        CancellationToken cancellation)
    {
        const string Sql = """
            with suspended as (
                update model_roles set suspended_at = @now, suspended_because = @reason, suspended_by = @by
                where role = 'champion' and version = @version and case when @by = @Guard
                    then suspended_at is null and trusted_at is null
                    else suspended_at is null or suspended_by = @Guard end
                returning version
            )
            insert into model_changes (version, change, reason, made_by, made_at)
            select version, 'suspended', @reason, @by, @now from suspended
            """;

        return await connection.ExecuteAsync(
            Sql, new { version, reason, by, Guard, now = now.UtcDateTime }, cancellation) > 0;
    }
}

/// <summary>A model version and the location of its artefact.</summary>
internal record StoredModel
{
    public required int Version { get; init; }

    public required string Trainer { get; init; }

    public required string ArtefactPath { get; init; }

    public required string ArtefactSha256 { get; init; }
}

/// <summary>A model version that is the champion or the challenger.</summary>
internal sealed record ModelRole : StoredModel
{
    /// <summary>champion or challenger.</summary>
    public required string Role { get; init; }

    public required DateTimeOffset Since { get; init; }

    public required DateTimeOffset? SuspendedAt { get; init; }

    public required string? SuspendedBecause { get; init; }

    public required string? SuspendedBy { get; init; }

    /// <summary>
    /// The time at which an analyst resumed the model, overriding automatic suspension. Null if none did.
    /// </summary>
    public required DateTimeOffset? TrustedAt { get; init; }

    /// <summary>A <see cref="ModelDrift"/> as JSON, or null until the first check.</summary>
    public required string? Drift { get; init; }

    public ModelDrift? ReadDrift() =>
        Drift is null ? null : JsonSerializer.Deserialize<ModelDrift>(Drift, JsonSerializerOptions.Web);
}
