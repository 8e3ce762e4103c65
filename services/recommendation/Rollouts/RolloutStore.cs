using System.Text.Json;
using Ecom.Contracts.Models;
using Ecom.Hosting.Keys;
using Ecom.Messaging;
using Ecom.Recommendation.Lists;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;
using static Ecom.Api.Recommendation.RolloutStates;

namespace Ecom.Recommendation.Rollouts;

/// <summary>Applies promotions, either at once or through a row in the table <c>rollouts</c>.</summary>
/// <remarks>
/// At most one rollout runs, and the newest promotion waits behind it. Every change holds the lock of the generations.
/// </remarks>
internal sealed class RolloutStore(
    NpgsqlDataSource database,
    GenerationStore generations,
    RolloutSettingsStore settingsStore,
    Outbox outbox,
    IServiceProvider services,
    TimeProvider clock)
{
    private const string Columns = """
        number, version, previous_version, promotion, promoted_at, state, verdict, share, max_hours, loss_to_detect,
        visitors, clicked, previous_visitors, previous_clicked, started_at, ended_at
        """;

    private const string Select = $"select {Columns} from rollouts";

    // The running rollout comes first.
    private const string SelectOpen = $"{Select} where ended_at is null order by state";

    public Task<List<Rollout>> ListAsync(int offset, int limit, CancellationToken cancellation) =>
        database.QueryAsync<Rollout>(
            $"{Select} order by number desc offset greatest(@offset, 0) limit @limit",
            new { offset, limit },
            cancellation);

    public Task<Rollout?> FindAsync(int number, CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<Rollout>($"{Select} where number = @number", new { number }, cancellation);

    public Task<Rollout?> FindRunningAsync(CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<Rollout>(
            $"{Select} where ended_at is null and state = 'running'", null, cancellation);

    /// <summary>Applies a promotion, unless it is outdated or has been applied before.</summary>
    public async Task PromoteAsync(InboxEntry message, ModelPromoted promoted, CancellationToken cancellation)
    {
        const string IsOutdated = """
            select exists (select from generations where promoted_at > @PromotedAt)
                or exists (select from rollouts where promoted_at > @PromotedAt)
            """;
        const string SelectFailed = $"""
            {Select} where promoted_at = @PromotedAt and version = @Version and state = 'rolled-back'
            """;

        var settings = await settingsStore.ReadAsync(cancellation);
        var traffic = settings.Enabled && !promoted.Immediate
            ? await settingsStore.EstimateTrafficAsync(settings, cancellation)
            : null;
        await using var connection = await GenerationStore.LockAsync(database, cancellation);
        var key = new { promoted.Version, promoted.PromotedAt };
        if (await message.TryRecordAsync(connection, cancellation)
            && !await connection.ExecuteScalarAsync<bool>(IsOutdated, key, cancellation))
        {
            // After a restore, training publishes its champion again, and may not have heard that it failed.
            await (await connection.QueryAsync<Rollout>(SelectFailed, key, cancellation) is [var failed, ..]
                ? PublishFailureAsync(connection, failed, cancellation)
                : ApplyAsync(connection, promoted, settings, traffic, cancellation));
        }

        await connection.CommitAsync(cancellation);
    }

    /// <summary>Requests lists for the next rollout if it has none that are as fresh as the current ones.</summary>
    public async Task RequestListsAsync(CancellationToken cancellation)
    {
        if (await database.QueryAsync<Rollout>(SelectOpen, null, cancellation) is [])
        {
            return;
        }

        await using var connection = await GenerationStore.LockAsync(database, cancellation);
        if (await ReadOpenAsync(connection, cancellation) is [var next, ..])
        {
            await GenerationStore.RequestForRolloutAsync(connection, next.ReadPromotion(), next.Number, cancellation);
        }

        await connection.CommitAsync(cancellation);
    }

    /// <summary>Gives a finished generation to its rollout, and starts the rollout if it was waiting.</summary>
    /// <returns>False if the generation has been superseded.</returns>
    public async Task<bool> StartAsync(Generation built, CancellationToken cancellation)
    {
        const string Sql = $"""
            update rollouts
            set state = 'running', started_at = @now, verdict = 'The version is being tested on a share of visitors.',
                previous_version = (select model_version from generations where state = 'current')
            where number = @Rollout and state = 'waiting'
            returning {Columns}
            """;

        var now = clock.GetUtcNow();
        await using var connection = await GenerationStore.LockAsync(database, cancellation);
        if (!await GenerationStore.KeepAsync(connection, built.Number, now, cancellation))
        {
            return false;
        }

        if (await connection.QueryAsync<Rollout>(Sql, new { built.Rollout, now }, cancellation) is [var started])
        {
            await RecordAsync(connection, started, cancellation);
        }

        await connection.CommitAsync(cancellation);
        return true;
    }

    /// <summary>Completes a rollout or rolls it back. Completing a waiting one supersedes the running one.</summary>
    /// <returns>The ended rollout, or null if it has ended or waits behind one that a rollback would stop.</returns>
    public async Task<Rollout?> EndAsync(int number, string state, string verdict, CancellationToken cancellation)
    {
        await using var connection = await GenerationStore.LockAsync(database, cancellation);
        var open = await ReadOpenAsync(connection, cancellation);
        if (!open.Exists(one => one.Number == number) || (state == RolledBack && open[0].Number != number))
        {
            return null;
        }

        if (open[0].Number != number)
        {
            await CloseAsync(connection, open[0].Number, Superseded, "A later rollout was completed.", cancellation);
        }

        var ended = await CloseAsync(connection, number, state, verdict, cancellation);
        if (state == Completed)
        {
            await generations.ServeAsync(connection, ended.ReadPromotion(), clock.GetUtcNow(), cancellation);
            await connection.ExecuteAsync(
                "update rollouts set previous_version = @Version where ended_at is null", ended, cancellation);
        }
        else
        {
            await PublishFailureAsync(connection, ended, cancellation);

            // A version that was retrained in the meantime probably has the same fault.
            if (open is [_, var waiting] && waiting.ReadPromotion().PromotedBy == "gate")
            {
                var reason = $"Automatic promotion is paused, because version {ended.Version} was rolled back.";
                await CloseAsync(connection, waiting.Number, Superseded, reason, cancellation);
            }
        }

        await connection.CommitAsync(cancellation);
        return ended;
    }

    // The traffic is null if the promotion is not meant to be gradual.
    private async Task ApplyAsync(
        NpgsqlConnection connection,
        ModelPromoted promoted,
        RolloutSettings settings,
        RolloutTraffic? traffic,
        CancellationToken cancellation)
    {
        var open = await ReadOpenAsync(connection, cancellation);
        var previous = await GenerationStore.FindStableVersionAsync(connection, cancellation) ?? promoted.Version;
        var needsRollout = traffic is not null && previous != promoted.Version;
        var isGradual = needsRollout && (traffic!.IsSufficient || open is [{ State: Running }, ..]);
        foreach (var one in open.Where(one => !isGradual || (one.State == Waiting && one.Version != promoted.Version)))
        {
            var verdict = isGradual
                ? $"Version {promoted.Version} was promoted before this test began."
                : $"All visitors were switched to version {promoted.Version}.";
            var state = one.Version == promoted.Version ? Completed : Superseded;
            await CloseAsync(connection, one.Number, state, verdict, cancellation);
        }

        if (isGradual && open.Find(one => one.Version == promoted.Version) is { } same)
        {
            await connection.ExecuteAsync(
                "update rollouts set promoted_at = @PromotedAt, promotion = @json::jsonb where number = @Number",
                new { promoted.PromotedAt, same.Number, json = JsonSerializer.Serialize(promoted) },
                cancellation);
        }
        else if (needsRollout)
        {
            var rollout = new Rollout
            {
                Version = promoted.Version,
                PreviousVersion = previous,
                Promotion = JsonSerializer.Serialize(promoted),
                PromotedAt = promoted.PromotedAt,
                State = isGradual ? Waiting : Skipped,
                Verdict = isGradual
                    ? "The test begins when no other one is running and the version's lists are built."
                    : traffic!.Summary,
                Share = settings.Share,
                MaxHours = settings.MaxHours,
                LossToDetect = settings.LossToDetect,
                EndedAt = isGradual ? null : clock.GetUtcNow(),
            };
            await InsertAsync(connection, rollout, cancellation);
        }

        if (!isGradual)
        {
            await generations.ServeAsync(connection, promoted, promoted.PromotedAt, cancellation);
        }
    }

    private async Task InsertAsync(NpgsqlConnection connection, Rollout rollout, CancellationToken cancellation)
    {
        const string Sql = """
            insert into rollouts (version, previous_version, promotion, promoted_at, state, verdict, share, max_hours,
                                  loss_to_detect, ended_at)
            values (@Version, @PreviousVersion, @Promotion::jsonb, @PromotedAt, @State, @Verdict, @Share, @MaxHours,
                    @LossToDetect, @EndedAt)
            returning number
            """;

        var number = await connection.ExecuteScalarAsync<int>(Sql, rollout, cancellation);
        await RecordAsync(connection, rollout with { Number = number }, cancellation);
    }

    private static Task<List<Rollout>> ReadOpenAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.QueryAsync<Rollout>(SelectOpen, null, cancellation);

    private async Task<Rollout> CloseAsync(
        NpgsqlConnection connection, int number, string state, string verdict, CancellationToken cancellation)
    {
        const string Sql = $"""
            update generations set state = 'superseded' where state in ('pending', 'running') and rollout = @number;
            update rollouts set state = @state, verdict = @verdict, ended_at = @now where number = @number
            returning {Columns}
            """;

        var closed = await connection.QuerySingleAsync<Rollout>(
            Sql, new { number, state, verdict, now = clock.GetUtcNow() }, cancellation);
        await RecordAsync(connection, closed, cancellation);
        return closed;
    }

    private async Task PublishFailureAsync(NpgsqlConnection connection, Rollout failed, CancellationToken cancellation)
    {
        var message = new RolloutFailed
        {
            Model = Composition.Model,
            Version = failed.Version,
            PreviousVersion = failed.PreviousVersion,
            Reason = failed.Verdict,

            // Training ignores a failure from before the promotion, so a slow clock must not make it look like one.
            FailedAt = failed.EndedAt > failed.PromotedAt ? failed.EndedAt.Value : failed.PromotedAt,
        };
        await outbox.AddAsync(connection, [new OutboxMessage(Guid.CreateVersion7(), message)], cancellation);
    }

    // Audits and counts a change of state.
    private async Task RecordAsync(NpgsqlConnection connection, Rollout rollout, CancellationToken cancellation)
    {
        AuditContext.Current ??= new AuditContext
        {
            Actor = "rollout",
            IsPerson = false,
            Action = rollout.State switch
            {
                Waiting => "QueueRollout",
                Running => "StartRollout",
                Completed => "CompleteRollout",
                RolledBack => "AbortRollout",
                Skipped => "SkipRollout",
                _ => "SupersedeRollout",
            },
            Scopes = [Scopes.Ops, Scopes.Models],
            Services = services,
        };
        var after = new { rollout.State, rollout.Version, rollout.PreviousVersion };
        await connection.AuditAsync($"rollout:{rollout.Number}", null, after, cancellation, rollout.Verdict);
        Telemetry.Rollouts.Add(1, new KeyValuePair<string, object?>("ecom.rollout.state", rollout.State));
    }
}
