using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Ecom.Storage.Redis;
using Npgsql;

namespace Ecom.OnlineState;

/// <summary>
/// Tracks the generations of online state in the service's table <c>generations</c>. One is active, and at most one
/// other is building.
/// </summary>
/// <remarks>
/// A writer must call <see cref="RefreshIfStaleAsync"/> and then write to all of <see cref="Written"/> while holding
/// the lock that <see cref="RebuildJob"/> waits for. This ensures that no write misses a generation that is being
/// built.
/// </remarks>
public sealed class Generations(NpgsqlDataSource database, TimeProvider clock)
{
    private const string TakeLock = "select pg_advisory_xact_lock(hashtext('generations ' || current_schema()))";

    // Filling starts later than this after a generation is created, so every writer knows about it by then.
    private static readonly TimeSpan _staleAfter = TimeSpan.FromSeconds(3);

    private readonly Lock _replacing = new();
    private readonly RebuildEstimate _estimate = new();
    private volatile View? _view;

    /// <summary>The numbers of the generations to write to. The first is the active one, which serves reads.</summary>
    /// <exception cref="InvalidOperationException">They have not been read yet.</exception>
    public IReadOnlyList<int> Written => Current.Written;

    /// <summary>The active generation as of the last refresh.</summary>
    public Generation Active => Current.Active;

    /// <summary>The building generation as of the last refresh, or null if there is none.</summary>
    public Generation? Building => _view?.Building;

    /// <summary>The generations whose keys have not been deleted yet, as of the last refresh.</summary>
    public IReadOnlyList<Generation> Retired => _view?.Retired ?? [];

    private View Current => _view ?? throw new InvalidOperationException("Generations have not been read yet.");

    /// <summary>Reloads the active and building generations. Every replica calls this once a second.</summary>
    public async Task RefreshAsync(CancellationToken cancellation)
    {
        var startedAt = clock.GetTimestamp();
        var known = await ListAsync(cancellation);
        var active = known.Single(generation => generation.State == "active");
        var building = known.SingleOrDefault(generation => generation.State == "building");
        int[] written = building is null ? [active.Number] : [active.Number, building.Number];
        lock (_replacing)
        {
            // A slow read must not bring back the generation that a later one saw retired.
            if (_view is null || _view.ReadAt <= startedAt)
            {
                _view = new View(startedAt, active, written, building, [.. known.Where(one => one.State == "retired")]);
            }
        }
    }

    /// <summary>Refreshes the generations if the last refresh is more than three seconds old.</summary>
    public ValueTask RefreshIfStaleAsync(CancellationToken cancellation) =>
        _view is { } view && clock.GetElapsedTime(view.ReadAt) < _staleAfter
            ? ValueTask.CompletedTask
            : new ValueTask(RefreshAsync(cancellation));

    /// <summary>Lists the twenty newest generations, the active one and recently retired ones, newest first.</summary>
    public async Task<IReadOnlyList<Generation>> ListAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select generation as number, state, definitions, epoch, lost_at, done, expected, reached, verify, compared,
                differing, created_at, changed_at, extract(epoch from now() - changed_at)::float8 as age_seconds
            from generations
            where generation = any(array(
                (select generation from generations order by generation desc limit 20)
                union
                select generation from generations where state = 'active'
                union
                select generation from (select * from generations order by generation desc limit 500) as recent
                where state = 'retired'))
            order by generation desc
            """;

        return [.. (await database.QueryAsync<Generation>(Sql, null, cancellation)).Select(_estimate.Add)];
    }

    /// <summary>Creates the first generation as active, unless it exists.</summary>
    /// <param name="definitions">Version of the definitions.</param>
    /// <param name="epoch">The Redis epoch, or null while Redis is down.</param>
    /// <param name="cancellation">The cancellation token.</param>
    public Task EnsureFirstAsync(string definitions, string? epoch, CancellationToken cancellation)
    {
        const string Sql = """
            insert into generations (generation, state, definitions, epoch)
            values (1, 'active', @definitions, @epoch)
            on conflict do nothing
            """;

        return database.ExecuteAsync(Sql, new { definitions, epoch }, cancellation);
    }

    /// <summary>Starts a new generation, unless one is already building.</summary>
    /// <param name="definitions">Version of the definitions.</param>
    /// <param name="epoch">The Redis epoch, or null while Redis is down.</param>
    /// <param name="verify">
    /// The number of entities to compare with the active generation before switching, or 0 for none.
    /// </param>
    /// <param name="cancellation">The cancellation token.</param>
    public async Task BeginAsync(string definitions, string? epoch, int verify, CancellationToken cancellation)
    {
        const string Sql = """
            insert into generations (generation, state, definitions, epoch, verify)
            select max(generation) + 1, 'building', @definitions, @epoch, @verify
            from generations
            on conflict do nothing
            returning generation
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        var number = await connection.ExecuteScalarAsync<int?>(Sql, new { definitions, epoch, verify }, cancellation);
        if (number is not null)
        {
            await connection.AuditAsync($"generation:{number}", null, new { State = "building", verify }, cancellation);
        }

        await connection.CommitAsync(cancellation);
        await connection.CloseAsync();
        await RefreshAsync(cancellation);
    }

    /// <summary>Abandons a building generation, so that its keys are deleted.</summary>
    public Task AbandonAsync(int generation, CancellationToken cancellation) => database.ExecuteAsync(
        """
        update generations set state = 'retired', changed_at = now(), reached = null
        where generation = @generation and state = 'building'
        """,
        new { generation },
        cancellation);

    /// <summary>Abandons a building generation and starts an empty one with the same settings.</summary>
    public Task ReplaceAsync(int generation, CancellationToken cancellation) => database.ExecuteAsync(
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
    /// Records that the active generation is missing data that cannot be repaired in place. Responses are degraded
    /// until it is replaced.
    /// </summary>
    public async Task MarkLostAsync(CancellationToken cancellation)
    {
        await database.ExecuteAsync(
            "update generations set lost_at = coalesce(lost_at, now()), epoch = null where state = 'active'",
            null,
            cancellation);
        await RefreshAsync(cancellation);
    }

    /// <summary>Records that a lost generation has been recovered in the given Redis epoch.</summary>
    /// <returns>False, with nothing changed, if it has since been marked as lost for another reason.</returns>
    public async Task<bool> MarkRecoveredAsync(Generation lost, string epoch, CancellationToken cancellation)
    {
        const string Sql = """
            update generations set lost_at = null, epoch = @epoch
            where generation = @Number and state = 'active' and epoch = @Before
            """;

        var changed = await database.ExecuteAsync(
            Sql, new { lost.Number, Before = lost.Epoch, epoch }, cancellation);
        await RefreshAsync(cancellation);
        return changed == 1;
    }

    /// <summary>
    /// Applies the current Redis epoch. An active generation from another epoch is marked as lost, and a building one
    /// is restarted. After an eviction it is abandoned instead, because its counters and message ids may disagree.
    /// </summary>
    /// <returns>True if this call was the first to detect that the active generation is lost.</returns>
    public async Task<bool> ApplyEpochAsync(string epoch, CancellationToken cancellation)
    {
        const string Lose = """
            update generations set lost_at = now()
            where state = 'active' and lost_at is null and epoch is distinct from @epoch
            """;
        const string BuildingEpoch = """
            select coalesce(epoch, (select epoch from generations where state = 'active'))
            from generations where state = 'building'
            """;
        const string Abandon = """
            update generations set state = 'retired', changed_at = now(), reached = null where state = 'building'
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

        await using var connection = await database.OpenTransactionAsync(cancellation, firstStatement: TakeLock);
        var lost = await connection.ExecuteAsync(Lose, new { epoch }, cancellation);
        if (await connection.QueryAsync<string?>(BuildingEpoch, null, cancellation) is [var earlier])
        {
            var hasEvicted = EpochId.Parse(epoch).HasEvictedSince(earlier);
            await connection.ExecuteAsync(hasEvicted ? Abandon : Restart, new { epoch }, cancellation);
        }

        await connection.CommitAsync(cancellation);
        await connection.CloseAsync();
        await RefreshAsync(cancellation);
        return lost > 0;
    }

    /// <summary>Records the progress of a rebuild.</summary>
    /// <returns>False if the rebuild must restart or stop because Redis lost its data.</returns>
    public async Task<bool> AdvanceAsync(
        Generation building, RebuildProgress progress, CancellationToken cancellation)
    {
        const string Sql = """
            update generations set done = @Done, expected = @Expected, reached = coalesce(@Reached, reached)
            where generation = @Number and state = 'building' and epoch = @Epoch
            """;

        return await database.ExecuteAsync(
            Sql,
            new { building.Number, building.Epoch, progress.Done, progress.Expected, progress.Reached },
            cancellation) == 1;
    }

    /// <summary>Records the result of a comparison with the previous generation.</summary>
    public Task RecordComparisonAsync(int generation, int compared, int differing, CancellationToken cancellation) =>
        database.ExecuteAsync(
            "update generations set compared = @compared, differing = @differing where generation = @generation",
            new { generation, compared, differing },
            cancellation);

    /// <summary>Makes a filled generation the active one and retires its predecessor.</summary>
    /// <returns>False, with nothing changed, if Redis lost the generation's data.</returns>
    public async Task<bool> ActivateAsync(Generation building, CancellationToken cancellation)
    {
        const string Retire = "update generations set state = 'retired', changed_at = now() where state = 'active'";
        const string Activate = """
            update generations set state = 'active', changed_at = now(), reached = null
            where generation = @Number and state = 'building' and epoch = @Epoch
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation, firstStatement: TakeLock);
        await connection.ExecuteAsync(Retire, null, cancellation);
        var activated = await connection.ExecuteAsync(Activate, new { building.Number, building.Epoch }, cancellation);
        if (activated != 1)
        {
            return false;
        }

        await connection.CommitAsync(cancellation);
        await RefreshAsync(cancellation);
        return true;
    }

    /// <summary>Records that the keys of a retired generation have been deleted.</summary>
    public Task MarkDroppedAsync(int generation, CancellationToken cancellation) => database.ExecuteAsync(
        """
        update generations set state = 'dropped', changed_at = now()
        where generation = @generation and state = 'retired'
        """,
        new { generation },
        cancellation);

    /// <summary>Treats the active generation as lost on this replica until the next refresh.</summary>
    internal void MarkLostInMemory()
    {
        lock (_replacing)
        {
            _view = Current with { Active = Active with { LostAt = Active.LostAt ?? clock.GetUtcNow() } };
        }
    }

    private sealed record View(
        long ReadAt, Generation Active, IReadOnlyList<int> Written, Generation? Building, Generation[] Retired);
}
