using Ecom.Features;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Rings;

/// <summary>A query for the stored edges and members near a batch of payments, bounded by the ring limits.</summary>
internal sealed class RingQuery
{
    // For a customer with more devices and cards than this, only the latest are read.
    private const int MaxLinks = 50;

    // Reads edges first, so that a widely shared link adds no customers, then customers with their rings, then their
    // links. Devices and cards are selected as "not an address": if the kinds are named, PostgreSQL may scan all
    // customers' edges by primary key.
    private const string Sql = """
        with link as (
            select * from unnest($1, $2, $3, $4, $5) as link (kind, entity, since, until, most)
        ), tie as materialized (
            select link.kind, link.entity, link.most, near.customer_id, near.binds
            from link cross join lateral (
                select customer_id, binds from ring_ties
                where ring_ties.kind = link.kind and ring_ties.entity = link.entity
                    and last_at > link.since and first_at < link.until
                limit link.most + 1) as near
        ), near as materialized (
            select unnest($6) as customer_id
            union
            select customer_id
            from (select customer_id, most, count(*) over (partition by kind, entity) as many from tie) as counted
            where many <= most
        ), ring as materialized (
            select distinct ring_id from ring_customers
            where customer_id in (select customer_id from near) and ring_id is not null
        ), member as materialized (
            select * from ring_customers where ring_id in (select ring_id from ring)
            union all
            select * from ring_customers where customer_id in (select customer_id from near) and ring_id is null
        )
        select 'tie', customer_id, kind, entity, binds, null::uuid, null::timestamptz, null::timestamptz,
            null::timestamptz
        from tie
        union all
        select 'member', customer_id, null, null, null, ring_id, first_at, last_at, joined_at from member
        union all
        select 'link', member.customer_id, has.kind, has.entity, null, null, null, has.last_at, null
        from member cross join lateral (
            select kind, entity, last_at from ring_ties
            where ring_ties.customer_id = member.customer_id and kind <> 'Ip' and last_at > $7
            order by last_at desc, kind, entity
            limit $8) as has
        """;

    private readonly RingPayment[] _payments;
    private readonly RingOptions _options;

    private RingQuery(RingPayment[] payments, RingOptions options) => (_payments, _options) = (payments, options);

    /// <summary>Adds the query to a batch.</summary>
    /// <param name="batch">The batch.</param>
    /// <param name="payments">Payments that share no link and no customer.</param>
    /// <param name="options">The ring limits.</param>
    public static RingQuery AddTo(NpgsqlBatch batch, RingPayment[] payments, RingOptions options)
    {
        var links = payments.SelectMany(paid => paid.Links, (paid, link) => (paid.At, Link: link)).ToArray();
        batch.Add(
            Sql,
            new NpgsqlParameter<string[]> { TypedValue = [.. links.Select(link => link.Link.Kind.ToString())] },
            new NpgsqlParameter<string[]> { TypedValue = [.. links.Select(link => link.Link.Id)] },
            new NpgsqlParameter<DateTime[]> { TypedValue = [.. links.Select(link => WindowEnd(link, -1))] },
            new NpgsqlParameter<DateTime[]> { TypedValue = [.. links.Select(link => WindowEnd(link, 1))] },
            new NpgsqlParameter<int[]> { TypedValue = [.. links.Select(link => options.GetMaxCustomers(link.Link.Kind))] },
            new NpgsqlParameter<string[]> { TypedValue = [.. payments.Select(payment => payment.Customer)] },
            new NpgsqlParameter<DateTime>
            {
                TypedValue = payments.Length == 0
                    ? DateTime.UnixEpoch
                    : (payments.Min(payment => payment.At) - options.Window).UtcDateTime,
            },
            new NpgsqlParameter<int> { TypedValue = MaxLinks });
        return new RingQuery(payments, options);

        DateTime WindowEnd((DateTimeOffset At, EntityKey Link) link, int direction) =>
            (link.At + (direction * options.GetWindow(link.Link.Kind))).UtcDateTime;
    }

    /// <summary>Reads the query's result set without advancing to the next one.</summary>
    /// <returns>The plan for each payment, by payment id.</returns>
    public async Task<IReadOnlyDictionary<string, RingPlan>> ReadAsync(
        NpgsqlDataReader reader, CancellationToken cancellation)
    {
        var edges = new List<RingEdge>();
        var members = new List<RingMember>();
        var links = new List<(string Customer, EntityKey Link, DateTimeOffset LastAt)>();
        while (await reader.ReadAsync(cancellation))
        {
            var customer = reader.GetString(1);
            switch (reader.GetString(0))
            {
                case "tie":
                    edges.Add(new RingEdge(ReadLink(reader), customer, reader.GetBoolean(4)));
                    break;
                case "member":
                    members.Add(ReadMember(reader, customer));
                    break;
                default:
                    links.Add((customer, ReadLink(reader), reader.GetFieldValue<DateTimeOffset>(7)));
                    break;
            }
        }

        var customerLinks = links.ToLookup(link => link.Customer, link => (link.Link, link.LastAt));
        var nearby = new RingNeighbourhood(
            edges, members.Select(member => member with { Links = [.. customerLinks[member.CustomerId]] }));
        return _payments.ToDictionary(
            payment => payment.PaymentId, payment => RingPlan.Create(payment, nearby, _options));
    }

    private static EntityKey ReadLink(NpgsqlDataReader reader) =>
        new(Enum.Parse<EntityKind>(reader.GetString(2)), reader.GetString(3));

    private static RingMember ReadMember(NpgsqlDataReader reader, string customer) => new()
    {
        CustomerId = customer,
        RingId = reader.IsDBNull(5) ? null : reader.GetGuid(5),
        FirstAt = reader.GetFieldValue<DateTimeOffset>(6),
        LastAt = reader.GetFieldValue<DateTimeOffset>(7),
        JoinedAt = reader.IsDBNull(8) ? null : reader.GetFieldValue<DateTimeOffset>(8),
    };
}
