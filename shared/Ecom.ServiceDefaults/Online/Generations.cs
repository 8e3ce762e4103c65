using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.ServiceDefaults.Online;

/// <summary>
/// Which generations of online state exist: the service's table <c>generations</c>. One is active, one may be building
/// at the same time.
/// </summary>
/// <remarks>
/// Whoever writes online state asks <see cref="RefreshIfOldAsync"/> before and writes <see cref="Written"/>, while it
/// holds the lock that <see cref="RebuildJob"/> waits for: then no write misses a generation that is being filled.
/// </remarks>
public sealed class Generations(NpgsqlDataSource database, TimeProvider clock)
{
    // A generation is filled later than this after it was begun: by then every writer knows it.
    private static readonly TimeSpan _oldAfter = TimeSpan.FromSeconds(3);

    private readonly Lock _replacing = new();
    private readonly RebuildEstimate _estimate = new();
    private volatile View? _view;

    /// <summary>Numbers of the generations that are written, the active one, which is read, first.</summary>
    /// <exception cref="InvalidOperationException">They have not been read yet.</exception>
    public IReadOnlyList<int> Written => Current.Written;

    /// <summary>The active generation as it was read last.</summary>
    public Generation Active => Current.Active;

    /// <summary>The generation that is building, as it was read last; null if none is.</summary>
    public Generation? Building => _view?.Building;

    /// <summary>Generations whose keys are still to be deleted, as they were read last.</summary>
    public IReadOnlyList<Generation> Retired => _view?.Retired ?? [];

    private View Current => _view ?? throw new InvalidOperationException("Generations have not been read yet.");

    /// <summary>Reads which generations are active and building; every second on every replica.</summary>
    public async Task RefreshAsync(CancellationToken cancellation)
    {
        var began = clock.GetTimestamp();
        var known = await ListAsync(cancellation);
        var active = known.Single(generation => generation.State == "active");
        var building = known.SingleOrDefault(generation => generation.State == "building");
        int[] written = building is null ? [active.Number] : [active.Number, building.Number];
        lock (_replacing)
        {
            // A slow read must not bring back the generation that a later one saw retired.
            if (_view is null || _view.ReadAt <= began)
            {
                _view = new View(began, active, written, building, [.. known.Where(one => one.State == "retired")]);
            }
        }
    }

    /// <summary>Reads them again if the last reading is older than three seconds.</summary>
    public ValueTask RefreshIfOldAsync(CancellationToken cancellation) =>
        _view is { } view && clock.GetElapsedTime(view.ReadAt) < _oldAfter
            ? ValueTask.CompletedTask
            : new ValueTask(RefreshAsync(cancellation));

    /// <summary>The newest twenty, newest first.</summary>
    public async Task<IReadOnlyList<Generation>> ListAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select generation as number, state, definitions, epoch, lost_at, done, expected, reached, verify, compared,
                differing, created_at, changed_at, extract(epoch from now() - changed_at)::float8 as age_seconds
            from generations
            order by generation desc
            limit 20
            """;

        return [.. (await database.QueryAsync<Generation>(Sql, null, cancellation)).Select(_estimate.Add)];
    }

    /// <summary>Makes the first generation, active at once; nothing if there is one.</summary>
    /// <param name="definitions">Version of the definitions.</param>
    /// <param name="epoch">Epoch of Redis; null while it is down.</param>
    /// <param name="cancellation">Ends the query.</param>
    public Task EnsureFirstAsync(string definitions, string? epoch, CancellationToken cancellation)
    {
        const string Sql = """
            insert into generations (generation, state, definitions, epoch)
            values (1, 'active', @definitions, @epoch)
            on conflict do nothing
            """;

        return ExecuteAsync(Sql, new { definitions, epoch }, cancellation);
    }

    /// <summary>Begins a new generation; nothing if one is building already.</summary>
    /// <param name="definitions">Version of the definitions.</param>
    /// <param name="epoch">Epoch of Redis; null while it is down.</param>
    /// <param name="verify">Entities to compare with the active generation before the switch; 0 is none.</param>
    /// <param name="cancellation">Ends the query.</param>
    public async Task BeginAsync(string definitions, string? epoch, int verify, CancellationToken cancellation)
    {
        const string Sql = """
            insert into generations (generation, state, definitions, epoch, verify)
            select max(generation) + 1, 'building', @definitions, @epoch, @verify
            from generations
            on conflict do nothing
            """;

        await ExecuteAsync(Sql, new { definitions, epoch, verify }, cancellation);
        await RefreshAsync(cancellation);
    }

    /// <summary>Gives a generation up that is building: what is in it is deleted.</summary>
    public Task GiveUpAsync(int generation, CancellationToken cancellation) => ExecuteAsync(
        """
        update generations set state = 'retired', changed_at = now(), reached = null
        where generation = @generation and state = 'building'
        """,
        new { generation },
        cancellation);

    /// <summary>Gives up a generation that is building, and begins an empty one like it.</summary>
    public Task ReplaceAsync(int generation, CancellationToken cancellation) => ExecuteAsync(
        """
        with old as (
            update generations set state = 'retired', changed_at = now(), reached = null
            where generation = @generation and state = 'building'
            returning *)
        insert into generations (generation, state, definitions, epoch, verify)
        select generation + 1, 'building', definitions, epoch, verify from old
        """,
        new { generation },
        cancellation);

    /// <summary>
    /// Notes that the active generation lacks something that no life of Redis had: answers are degraded until it is
    /// replaced.
    /// </summary>
    public async Task MarkLostAsync(CancellationToken cancellation)
    {
        await ExecuteAsync(
            "update generations set lost_at = coalesce(lost_at, now()), epoch = null where state = 'active'",
            null,
            cancellation);
        await RefreshAsync(cancellation);
    }

    /// <summary>Notes that a lost generation is whole again, in an epoch of Redis.</summary>
    /// <returns>False, and nothing is changed, if it was marked as lost for another reason meanwhile.</returns>
    public async Task<bool> KeepAsync(Generation lost, string epoch, CancellationToken cancellation)
    {
        const string Sql = """
            update generations set lost_at = null, epoch = @epoch
            where generation = @Number and state = 'active' and epoch = @Before
            """;

        var changed = await ExecuteAsync(Sql, new { lost.Number, Before = lost.Epoch, epoch }, cancellation);
        await RefreshAsync(cancellation);
        return changed == 1;
    }

    /// <summary>
    /// Notes the epoch of Redis. If it is not that of the active generation, that one is lost; one that was building is
    /// filled again.
    /// </summary>
    /// <returns>Whether the active generation was lost, and nobody had noticed.</returns>
    public async Task<bool> FollowEpochAsync(string epoch, CancellationToken cancellation)
    {
        const string Lock = "select pg_advisory_xact_lock(hashtext('generations ' || current_schema()))";
        const string Lose = """
            update generations set lost_at = now()
            where state = 'active' and lost_at is null and epoch is distinct from @epoch
            """;
        const string Restart = """
            update generations set epoch = @epoch, changed_at = now(), done = 0, expected = null, reached = null
            where state = 'building' and epoch is distinct from @epoch
            """;

        if (_view is { Active: { Epoch: var active, IsLost: false } } view && active == epoch
            && (view.Building is null || view.Building.Epoch == epoch))
        {
            return false;
        }

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await connection.ExecuteAsync(Lock, null, cancellation);
        var lost = await connection.ExecuteAsync(Lose, new { epoch }, cancellation);
        await connection.ExecuteAsync(Restart, new { epoch }, cancellation);
        await transaction.CommitAsync(cancellation);
        await connection.CloseAsync();
        await RefreshAsync(cancellation);
        return lost > 0;
    }

    /// <summary>Notes how far a rebuild is.</summary>
    /// <returns>False when it is to begin again, or to stop: Redis lost what was filled.</returns>
    public async Task<bool> AdvanceAsync(
        Generation building, RebuildProgress progress, CancellationToken cancellation)
    {
        const string Sql = """
            update generations set done = @Done, expected = @Expected, reached = coalesce(@Reached, reached)
            where generation = @Number and state = 'building' and epoch = @Epoch
            """;

        return await ExecuteAsync(
            Sql,
            new { building.Number, building.Epoch, progress.Done, progress.Expected, progress.Reached },
            cancellation) == 1;
    }

    /// <summary>Notes what a comparison with the generation before gave.</summary>
    public Task NoteComparisonAsync(int generation, int compared, int differing, CancellationToken cancellation) =>
        ExecuteAsync(
            "update generations set compared = @compared, differing = @differing where generation = @generation",
            new { generation, compared, differing },
            cancellation);

    /// <summary>Makes a filled generation the active one and retires its predecessor.</summary>
    /// <returns>False, and nothing is changed, when Redis lost what was filled.</returns>
    public async Task<bool> ActivateAsync(Generation building, CancellationToken cancellation)
    {
        const string Lock = "select pg_advisory_xact_lock(hashtext('generations ' || current_schema()))";
        const string Retire = "update generations set state = 'retired', changed_at = now() where state = 'active'";
        const string Activate = """
            update generations set state = 'active', changed_at = now(), reached = null
            where generation = @Number and state = 'building' and epoch = @Epoch
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await connection.ExecuteAsync(Lock, null, cancellation);
        await connection.ExecuteAsync(Retire, null, cancellation);
        var activated = await connection.ExecuteAsync(Activate, new { building.Number, building.Epoch }, cancellation);
        if (activated != 1)
        {
            return false;
        }

        await transaction.CommitAsync(cancellation);
        await RefreshAsync(cancellation);
        return true;
    }

    /// <summary>Notes that the keys of a retired generation are deleted.</summary>
    public Task MarkDroppedAsync(int generation, CancellationToken cancellation) => ExecuteAsync(
        """
        update generations set state = 'dropped', changed_at = now()
        where generation = @generation and state = 'retired'
        """,
        new { generation },
        cancellation);

    private async Task<int> ExecuteAsync(string sql, object? parameters, CancellationToken cancellation)
    {
        return await database.ExecuteAsync(sql, parameters, cancellation);
    }

    private sealed record View(
        long ReadAt, Generation Active, IReadOnlyList<int> Written, Generation? Building, Generation[] Retired);
}
