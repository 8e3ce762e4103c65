using Ecom.Analytics.Tables;
using Ecom.Analytics.Visits;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Profiles;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Customers;

/// <summary>Writes segments and sign-ins, and keeps the owner and the customer type of sales current.</summary>
internal static class CustomerWriter
{
    /// <summary>Writes the messages in the open transaction, except for the parts about erased people.</summary>
    public static async Task WriteAsync(
        NpgsqlConnection connection, IReadOnlyList<object> messages, ErasedSet erased, CancellationToken cancellation)
    {
        Assignment[] segments = [.. messages.SelectMany(GetSegments).Where(one => !erased.Contains(one.Customer))];
        if (segments.Length > 0)
        {
            await WriteSegmentsAsync(connection, segments, cancellation);
        }

        SignIn[] signIns =
        [
            .. from message in messages.OfType<CustomerIdentified>()
               where message.AnonymousId is { } id && !erased.Contains(id) && !erased.Contains(message.CustomerId)
               select new SignIn(message.AnonymousId!, message.CustomerId, message.IdentifiedAt),
        ];
        if (signIns.Length > 0)
        {
            await WriteSignInsAsync(connection, signIns, cancellation);
        }
    }

    /// <summary>Marks the earliest order of each buyer as new, and the others as returning.</summary>
    public static Task UpdateTypesAsync(
        NpgsqlConnection connection, IReadOnlyCollection<string> buyers, CancellationToken cancellation)
    {
        // Only the new orders and the earliest returning one can be wrong, however many orders the buyer has.
        const string Orders = """
            select order_id, occurred_at, customer_type from sales
            where kind = 'order' and buyer_key(customer_id, anonymous_id) = buyer and customer_type
            """;
        const string Find = $"""
            select order_id
            from unnest(@buyers) as buyer, lateral (
                select *, row_number() over (order by occurred_at, order_id collate "C") as number
                from (
                    {Orders} = 'new'
                    union all
                    ({Orders} = 'returning' order by occurred_at, order_id collate "C" limit 1)
                ) candidates) ranked
            where (number = 1) <> (customer_type = 'new')
            """;
        const string Sql = $"""
            update sales set customer_type = case customer_type when 'new' then 'returning' else 'new' end
            where order_id = any(array({Find}))
            """;

        return buyers.Count == 0
            ? Task.CompletedTask
            : connection.ExecuteAsync(Sql, new { buyers = buyers.ToArray() }, cancellation);
    }

    private static IEnumerable<Assignment> GetSegments(object message) => message switch
    {
        CustomerProfileChanged profile => [new(profile.CustomerId, profile.Segment ?? "", profile.ChangedAt)],
        SegmentsAssigned all =>
            all.Customers.Select(one => new Assignment(one.CustomerId, one.Segment, all.AssignedAt)),
        _ => [],
    };

    // The segment of a former id says nothing about the merged customer.
    private static async Task WriteSegmentsAsync(
        NpgsqlConnection connection, Assignment[] segments, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        batch.Add(
            """
            insert into customers (customer_id, segment, assigned_at)
            select distinct on (id) * from unnest($1, $2, $3) as sent (id, segment, at)
            where (select customer_id from merged_customers where merged_id = id) is null
            order by id, at desc, segment desc
            on conflict (customer_id) do update set segment = excluded.segment, assigned_at = excluded.assigned_at
            where (customers.assigned_at, customers.segment) < (excluded.assigned_at, excluded.segment)
            """,
            segments.Column(one => one.Customer),
            segments.Column(one => one.Segment),
            segments.Column(one => one.At.UtcDateTime));
        await batch.ExecuteNonQueryAsync(cancellation);
    }

    private static async Task WriteSignInsAsync(
        NpgsqlConnection connection, SignIn[] signIns, CancellationToken cancellation)
    {
        const string Sql = """
            with owned as materialized (
                select sale_id, customer_id as former, browser_owner(anonymous_id, ordered_at) as owner
                from sales where guest and order_id = any(array(
                    select order_id from unnest(@Browsers, @Times) as c (browser, since), lateral (
                        select order_id from sales where anonymous_id = browser and occurred_at >= since offset 0) s))
            ), moved as (
                update sales s set customer_id = owner
                from owned o where s.sale_id = o.sale_id and owner is distinct from former
                returning buyer_key(former, anonymous_id) as former, owner
            )
            select former from moved union select owner from moved
            """;

        var merged = await MergedCustomers.FindAsync(connection, signIns.Select(one => one.CustomerId), cancellation);
        signIns = Array.ConvertAll(
            signIns, one => one with { CustomerId = merged.GetValueOrDefault(one.CustomerId, one.CustomerId) });
        var browsers = await FindChangingBrowsersAsync(connection, signIns, cancellation);
        await SignIns.AddAsync(connection, signIns, cancellation);
        if (browsers.Count == 0)
        {
            return;
        }

        var changes = await FindChangesAsync(
            connection, [.. signIns.Where(one => browsers.Contains(one.AnonymousId))], cancellation);
        var buyers = await connection.QueryAsync<string>(Sql, AttributionWriter.ToArguments(changes), cancellation);
        await UpdateTypesAsync(connection, buyers, cancellation);
        await AttributionWriter.ApplyAsync(connection, changes, cancellation);
    }

    // Most sign-ins change no owner, because the stored ones before and after them are of the same customer.
    private static Task<List<string>> FindChangingBrowsersAsync(
        NpgsqlConnection connection, SignIn[] signIns, CancellationToken cancellation)
    {
        const string Sql = """
            select distinct browser
            from unnest(@Browsers, @Customers, @Times) as s (browser, customer, signed_in_at),
                date_trunc('milliseconds', signed_in_at) as stored_at
            where (
                select bool_and(customer_id = customer)
                from (
                    (select customer_id from sign_ins
                        where anonymous_id = browser and (at, customer_id) < (stored_at, customer)
                        order by at desc, customer_id desc limit 1)
                    union all
                    (select customer_id from sign_ins
                        where anonymous_id = browser and (at, customer_id) > (stored_at, customer)
                        order by at, customer_id limit 1)
                ) neighbours) is not true
            """;

        var arguments = new
        {
            Browsers = Array.ConvertAll(signIns, signIn => signIn.AnonymousId),
            Customers = Array.ConvertAll(signIns, signIn => signIn.CustomerId),
            Times = Array.ConvertAll(signIns, signIn => signIn.At.UtcDateTime),
        };
        return connection.QueryAsync<string>(Sql, arguments, cancellation);
    }

    // A sign-in can change the owner of what happened since the previous one, or else since the browser's first use.
    private static async Task<List<VisitorChange>> FindChangesAsync(
        NpgsqlConnection connection, SignIn[] signIns, CancellationToken cancellation)
    {
        const string Sql = """
            select browser, min(since)
            from unnest(@Browsers, @Times) as s (browser, signed_in_at), coalesce(
                (select max(at) from sign_ins
                    where anonymous_id = browser and at < date_trunc('milliseconds', signed_in_at)),
                least(
                    (select min(started_at) from visits where anonymous_id = browser),
                    (select min(occurred_at) from sales where anonymous_id = browser))) as since
            where since is not null
            group by browser
            """;

        var arguments = new
        {
            Browsers = Array.ConvertAll(signIns, signIn => signIn.AnonymousId),
            Times = Array.ConvertAll(signIns, signIn => signIn.At.UtcDateTime),
        };
        var rows = await connection.QueryAsync<(string Browser, DateTime Since)>(Sql, arguments, cancellation);
        return rows.ConvertAll(row => new VisitorChange(row.Browser, null, row.Since));
    }

    private sealed record Assignment(string Customer, string Segment, DateTimeOffset At);
}
