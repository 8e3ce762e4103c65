using System.Data;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Profiling.Storage;

/// <summary>Makes profiles again when customers changed, and all that follows from it.</summary>
internal sealed class ProfileStore(
    NpgsqlDataSource database, Outbox outbox, InterestStore interests, CustomerScores scores, AudienceMembers audiences)
{
    /// <summary>
    /// Computes a profile for a request. Only a refresh writes where profiles are served from, so that no newer one is
    /// overwritten: it is asked to put this one there.
    /// </summary>
    /// <returns>Null for a customer that nothing is known of.</returns>
    public async Task<CustomerProfile?> FindAsync(string customerId, CancellationToken cancellation)
    {
        const string Ask = """
            insert into changed_customers (customer_id, live, visit)
            select @customerId, false, false
            where not exists (select from changed_customers where customer_id = @customerId)
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var liked = await interests.ReadAsync(connection, [customerId], cancellation);
        var found = await ProfileTable.FindAsync(connection, customerId, liked, cancellation);
        if (found is not null)
        {
            await connection.ExecuteAsync(Ask, new { customerId }, cancellation);
            found = found with
            {
                Predictions = (await ScoredCustomers.FindAsync(connection, [customerId], cancellation))
                    .SingleOrDefault(),
            };
        }

        return found;
    }

    /// <summary>Profiles of some customers as last made, in order of their ids.</summary>
    public async Task<IReadOnlyList<CustomerProfile>> ReadAsync(
        IReadOnlyCollection<string> customerIds, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await ProfileTable.ReadAsync(connection, customerIds, cancellation);
    }

    /// <summary>
    /// Makes a batch of changed profiles again: takes the marks, computes, lets <paramref name="assign"/> give each its
    /// segment and <paramref name="keep"/> put them where they are served from, and announces changes, all or nothing.
    /// </summary>
    /// <remarks>
    /// No row that events change is held meanwhile. Changes during the batch add a mark, which the next one finds.
    /// All is read as of one instant: what has no mark yet is not seen either, or a live change would pass for none.
    /// A second refresh of the same customer waits for the first one's marks, and fails.
    /// </remarks>
    /// <param name="after">Customer id behind which the batch begins; empty text for the first.</param>
    /// <param name="due">Which marks count.</param>
    /// <param name="count">Most profiles of the batch.</param>
    /// <param name="assign">Gives a profile its segment.</param>
    /// <param name="keep">Puts profiles where they are served from.</param>
    /// <param name="announce">What to announce of the batch.</param>
    /// <param name="cancellation">Ends the work; nothing of the batch is done then.</param>
    /// <returns>The customers of the batch, in order of their ids.</returns>
    public async Task<IReadOnlyList<string>> RefreshAsync(
        string after,
        DueMarks due,
        int count,
        Func<CustomerProfile, CustomerProfile> assign,
        Func<IReadOnlyList<CustomerProfile>, Task> keep,
        Func<IReadOnlyList<ProfileChange>, IEnumerable<object>> announce,
        CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(
            IsolationLevel.RepeatableRead, cancellation);
        var taken = await connection.QueryAsync<ProfileCause>(TakeOf(due), new { after, count }, cancellation);
        if (taken.Count == 0)
        {
            return [];
        }

        var causes = taken.ToDictionary(cause => cause.CustomerId);
        var liked = await interests.ReadAsync(connection, causes.Keys, cancellation);
        var before = await ProfileTable.MakeAsync(connection, causes.Keys, liked, cancellation);
        var changes = before
            .Select(profile => new ProfileChange(profile, assign(profile), causes[profile.CustomerId]))
            .ToArray();
        var scored = await scores.ScoreAsync(connection, causes.Keys, cancellation);
        await keep([.. changes.Select(change => change.After with
        {
            Predictions = scored.GetValueOrDefault(change.After.CustomerId),
        })]);
        await SaveSegmentsAsync(connection, changes, cancellation);
        var moves = await audiences.FollowAsync(connection, changes, cancellation);
        var messages = announce(changes).Select(message => new OutboxMessage(Guid.CreateVersion7(), message));
        await outbox.AddAsync(connection, [.. messages, .. moves], cancellation);
        await transaction.CommitAsync(cancellation);
        return [.. causes.Keys];
    }

    // The statement that takes the marks of a batch, and tells why each profile is due.
    private static string TakeOf(DueMarks due)
    {
        // As text, so that an index finds the few that are due among all that an import or visits have changed.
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
                returning customer_id, live, visit, consent, imported_at
            )
            select customer_id, bool_or(live) as is_live, bool_or(visit) as is_visit, bool_or(consent) as is_consent,
                   bool_and(imported_at is not null) as is_imported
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

        var gone = changes.Where(change => change is { Before.Segment: not null, After.Segment: null })
            .Select(change => change.After.CustomerId).ToArray();
        if (gone.Length > 0)
        {
            await connection.ExecuteAsync(Leave, new { gone }, cancellation);
        }

        var moved = changes
            .Where(change => change.After.Segment is not null
                && (change.Before.Segment, change.Before.SegmentVersion)
                    != (change.After.Segment, change.After.SegmentVersion))
            .Select(change => change.After)
            .ToArray();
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

/// <summary>Which marks make a profile due.</summary>
internal enum DueMarks
{
    /// <summary>What customers did or did not do, but for visits; and not what concerns all.</summary>
    News,

    /// <summary>The same with visits.</summary>
    NewsAndVisits,

    /// <summary>All but visits and imports.</summary>
    AllButVisitsAndImports,

    /// <summary>All but visits that were no import.</summary>
    AllButVisits,
}
