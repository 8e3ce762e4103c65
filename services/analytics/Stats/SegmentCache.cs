using Ecom.Analytics.Stats.Blocks;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Stats;

/// <summary>Holds the customers' segments in buckets, and reads only the buckets whose version has changed.</summary>
internal sealed class SegmentCache
{
    /// <summary>The bits of a customer's hash that select the bucket, as in the function customer_bucket.</summary>
    public const int BucketMask = 63;

    private static readonly Bucket _empty = new("", [], new());
    private volatile Bucket[] _latest = CreateEmpty();

    /// <summary>Returns all buckets as the connection's repeatable-read transaction sees them.</summary>
    public async Task<Bucket[]> ReadAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Versions =
            "select bucket, string_agg(version::text, '' order by version) from segment_versions group by bucket";
        const string Customers = $"""
            select segment, array_agg({BlockSource.CustomerHash})
            from customers
            where customer_bucket(customer_id) = @bucket
            group by segment
            """;
        var (known, buckets) = (_latest, CreateEmpty());
        foreach (var (bucket, version) in await connection.QueryAsync<(int, string)>(Versions, null, cancellation))
        {
            buckets[bucket] = known[bucket].Version == version ? known[bucket] : CreateBucket(
                version, await connection.QueryAsync<(string, long[])>(Customers, new { bucket }, cancellation));
        }

        return _latest = buckets;
    }

    private static Bucket[] CreateEmpty() => [.. Enumerable.Repeat(_empty, BucketMask + 1)];

    private static Bucket CreateBucket(string version, List<(string Name, long[] Customers)> segments)
    {
        var customers = new CodeMap(segments.Sum(segment => segment.Customers.Length));
        foreach (var (index, segment) in segments.Index())
        {
            Array.ForEach(segment.Customers, customer => customers.Add(customer, index));
        }

        return new Bucket(version, [.. segments.Select(segment => segment.Name)], customers);
    }

    /// <summary>Maps the hash of each of its customers to an index of its segments.</summary>
    internal sealed record Bucket(string Version, string[] Segments, CodeMap Customers);
}
