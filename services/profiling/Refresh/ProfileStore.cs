using System.Data;
using Ecom.Contracts.Profiles;
using Ecom.Messaging;
using Ecom.Profiling.Audiences;
using Ecom.Profiling.Behaviour;
using Ecom.Profiling.Clusters;
using Ecom.Profiling.Disputes;
using Ecom.Profiling.Events;
using Ecom.Profiling.Profiles;
using Ecom.Profiling.Replenishment;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Refresh;

/// <summary>Rebuilds the profiles of changed customers, with their segments, predictions and audiences.</summary>
internal sealed class ProfileStore(
    NpgsqlDataSource database,
    Outbox outbox,
    InterestStore interests,
    TimeProvider clock,
    CustomerScoreWriter scores,
    ClusterStore clusters,
    ReplenishmentStore replenishments,
    AudienceMemberStore audiences)
{
    /// <summary>
    /// Rebuilds a batch of changed profiles atomically. It removes their marks, computes them, calls
    /// <paramref name="assign"/> to set each segment and <paramref name="cache"/> to cache them, and publishes the
    /// changes.
    /// </summary>
    /// <remarks>
    /// No row that events update is locked in the meantime. A change during the batch adds a mark for the next batch.
    /// Everything is read from one snapshot, so a change is never seen without its mark, which would hide that it was
    /// live. A concurrent refresh of the same customer waits for this one's marks and then fails.
    /// </remarks>
    /// <param name="after">
    /// The customer id after which the batch starts, or an empty string for the first batch.
    /// </param>
    /// <param name="due">The marks to process.</param>
    /// <param name="count">The maximum number of profiles.</param>
    /// <param name="assign">Assigns a segment to a profile.</param>
    /// <param name="cache">Writes profiles to the cache.</param>
    /// <param name="toMessages">Returns the messages to publish for the batch.</param>
    /// <param name="cancellation">Cancels the operation and rolls back the batch.</param>
    /// <returns>The ids of the batch's customers, in order.</returns>
    public async Task<IReadOnlyList<string>> RefreshAsync(
        string after,
        DueMarks due,
        int count,
        Func<CustomerProfile, CustomerProfile> assign,
        Func<IReadOnlyList<CustomerProfile>, Task> cache,
        Func<IReadOnlyList<ProfileChange>, IEnumerable<object>> toMessages,
        CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(
            IsolationLevel.RepeatableRead, cancellation);
        var taken = await connection.QueryAsync<ProfileCause>(BuildTakeSql(due), new { after, count }, cancellation);
        if (taken.Count == 0)
        {
            return [];
        }

        var causes = taken.ToDictionary(cause => cause.CustomerId);
        foreach (var cleared in await PaymentOutcomeStore.UpdateMarksAsync(connection, [.. causes.Keys], cancellation))
        {
            causes[cleared] = causes[cleared] with { IsFraudReversed = true };
        }

        var before = await BuildAsync(connection, causes.Values, cancellation);
        var scored = await scores.ScoreAsync(connection, causes.Keys, cancellation);
        var eligible = before.Where(one => one.Orders > 0 || one.ClusterId is not null).Select(one => one.CustomerId);
        var clustered = await clusters.AssignAsync(
            connection, [.. eligible.Where(id => !causes[id].IsOnlyVisit)], cancellation);
        var changes = before
            .Select(profile => profile with { Predictions = scored.GetValueOrDefault(profile.CustomerId) })
            .Select(profile => new ProfileChange(profile, assign(profile), causes[profile.CustomerId]))
            .Select(change => clustered.TryGetValue(change.After.CustomerId, out var cluster)
                ? change with { After = change.After with { ClusterId = cluster?.Id, ClusterName = cluster?.Name } }
                : change)
            .ToArray();
        await cache([.. changes.Select(change => change.After)]);
        await SaveSegmentsAsync(connection, changes, cancellation);
        var mayHaveBought = changes.Where(one => one.Cause is { IsOnlyVisit: false, IsOnlyRegrouped: false })
            .Select(one => one.After.CustomerId);
        await replenishments.UpdateAsync(connection, [.. mayHaveBought], cancellation);
        var moves = await audiences.UpdateAsync(connection, changes, cancellation);
        var messages = toMessages(changes).Select(message =>
            new OutboxMessage(Guid.CreateVersion7(), message) { IsBulk = message is SegmentsAssigned });
        await outbox.AddAsync(connection, [.. messages, .. moves], cancellation);
        await transaction.CommitAsync(cancellation);
        return [.. causes.Keys];
    }

    private async Task<List<CustomerProfile>> BuildAsync(
        NpgsqlConnection connection, IEnumerable<ProfileCause> causes, CancellationToken cancellation)
    {
        var ids = causes.ToLookup(one => one.IsOnlyRegrouped && !one.IsFraudReversed, one => one.CustomerId);
        var profiles = new List<CustomerProfile>();
        if (ids[false].ToArray() is [_, ..] changed)
        {
            await CartStore.UpdateAsync(connection, changed, clock.GetUtcNow(), cancellation);
            var interestsById = await interests.ReadAsync(connection, changed, cancellation);
            profiles.AddRange(await ProfileTableStore.BuildAsync(connection, changed, interestsById, cancellation));
        }

        if (ids[true].ToArray() is [_, ..] regrouped)
        {
            profiles.AddRange(await ProfileTableStore.TouchAsync(connection, regrouped, cancellation));
        }

        return profiles;
    }

    // Returns the statement that removes a batch of marks and reports why each profile is due.
    private static string BuildTakeSql(DueMarks due)
    {
        // The predicate is inlined, so that an index can find the few due marks among the many from imports or visits.
        var marks = due switch
        {
            DueMarks.News => "imported_at is null and not visit and (live or consent or by_clock)",
            DueMarks.NewsAndVisits => "imported_at is null and (live or visit or consent or by_clock)",
            DueMarks.AllButVisits => "(imported_at is not null or not visit)",
            _ => "imported_at is null and not visit",
        };
        return $"""
            with taken as (
                delete from changed_customers
                where customer_id = any(array(
                    select distinct customer_id from changed_customers
                    where {marks} and customer_id > @after
                    order by customer_id limit @count))
                returning customer_id, live, visit, consent, imported_at, regrouped
            )
            select customer_id, bool_or(live) as is_live, bool_or(visit) as is_visit, bool_or(consent) as is_consent,
                   bool_and(imported_at is not null) as is_imported, bool_and(visit) as is_only_visit,
                   bool_and(regrouped) as is_only_regrouped
            from taken group by customer_id order by customer_id
            """;
    }

    /// <summary>Writes the segments that changed.</summary>
    private static async Task SaveSegmentsAsync(
        NpgsqlConnection connection, IReadOnlyCollection<ProfileChange> changes, CancellationToken cancellation)
    {
        const string Sql = """
            insert into customer_segments (customer_id, segment, segment_version, segment_since)
            select * from unnest(@Customers, @Segments, @Versions, @Since)
            on conflict (customer_id) do update
            set segment = excluded.segment, segment_version = excluded.segment_version,
                segment_since = excluded.segment_since
            """;
        const string Leave = "delete from customer_segments where customer_id = any(@gone)";

        var gone = changes.Where(change => change.HasLostSegment).Select(change => change.After.CustomerId).ToArray();
        if (gone.Length > 0)
        {
            await connection.ExecuteAsync(Leave, new { gone }, cancellation);
        }

        var moved = changes.Where(change => change.IsReassigned).Select(change => change.After).ToArray();
        if (moved.Length > 0)
        {
            await connection.ExecuteAsync(
                Sql,
                new
                {
                    Customers = moved.Select(profile => profile.CustomerId).ToArray(),
                    Segments = moved.Select(profile => profile.Segment).ToArray(),
                    Versions = moved.Select(profile => profile.SegmentVersion).ToArray(),
                    Since = moved.Select(profile => profile.SegmentSince).ToArray(),
                },
                cancellation);
        }
    }
}

/// <summary>Selects which change marks make a profile due for a refresh.</summary>
internal enum DueMarks
{
    /// <summary>
    /// Changes in an individual customer's activity, consent or inactivity. Excludes visits and changes that affect all
    /// customers.
    /// </summary>
    News,

    /// <summary>The same changes, plus visits.</summary>
    NewsAndVisits,

    /// <summary>All changes except visits and imports.</summary>
    AllButVisitsAndImports,

    /// <summary>All changes except visits that were not imported.</summary>
    AllButVisits,
}
