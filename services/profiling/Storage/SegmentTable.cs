using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Profiling.Storage;

/// <summary>Which segment each customer is in: table <c>customer_segments</c>.</summary>
internal static class SegmentTable
{
    /// <summary>Writes the segments that changed.</summary>
    public static async Task SaveAsync(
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
