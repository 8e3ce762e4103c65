using Ecom.Fraud.Features;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Counters;

/// <summary>Reads the counters of a round of payments with one statement, in the batch that locks them.</summary>
internal sealed class CounterQuery
{
    // Keys share a fixed number of locks, so that many counters cannot fill PostgreSQL's lock table.
    private const int Locks = 1_024;
    private const long FirstLock = 0x636F_756E_7400_0000;

    // Each payment also sees those before it in the round. Concurrent payments can be decided in any order, so a window
    // includes stored payments from the following minute.
    private const string Sql = """
        with asked as materialized (
            select * from unnest($1, $2, $3, $4, $5, $6, $7, $8) with ordinality
                as asked (counter_id, key, attempted_at, payment_id, value, since, is_distinct, includes_own, place)
            where (select true from decisions where decisions.payment_id = asked.payment_id) is null)
        select place, (
            select coalesce(sum(value) filter (where not is_distinct), count(distinct value) filter (where is_distinct))
            from (
                (select value from counter_entries as entry
                 where entry.counter_id = asked.counter_id and entry.key = asked.key
                     and entry.attempted_at > asked.since
                     and entry.attempted_at <= asked.attempted_at + interval '1 minute'
                 order by entry.attempted_at desc
                 limit $9)
                union all
                select value from asked as entry
                where entry.key = asked.key and entry.counter_id = asked.counter_id
                    and entry.place < asked.place + asked.includes_own::integer
                    and entry.attempted_at > asked.since
                    and entry.attempted_at <= asked.attempted_at + interval '1 minute') as counted)
        from asked
        """;

    private readonly CounterSet _set;
    private readonly CounterEntry[] _entries;
    private readonly Dictionary<(string Payment, int Counter), double> _values = [];

    private CounterQuery(CounterSet set, CounterEntry[] entries) => (_set, _entries) = (set, entries);

    /// <summary>The locks that make concurrent payments see each other.</summary>
    public IEnumerable<long> LockKeys =>
        _entries.Where(entry => entry.Value is not null).Select(entry => FirstLock + (entry.Key & (Locks - 1)));

    /// <summary>Prepares the query, or returns null if the shop has no counters.</summary>
    public static CounterQuery? Create(CounterSet set, IEnumerable<CountedPayment> round) => set.Counters.Count == 0
        ? null
        : new(set, [.. CounterWriter.GetEntries(set.Counters.Where(counter => counter.State == "ready"), round)]);

    public void AddTo(NpgsqlBatch batch) => batch.Add(
        Sql,
        [
            .. CounterWriter.ToColumns(_entries),
            CounterWriter.ToColumn(_entries, entry => (entry.Payment.At - entry.Counter.Length).ToUniversalTime()),
            CounterWriter.ToColumn(_entries, entry => entry.Counter.IsDistinct),
            CounterWriter.ToColumn(_entries, entry => entry.Counter.IncludesOwn),
            new NpgsqlParameter<int> { TypedValue = Counter.MaxPayments },
        ]);

    /// <summary>Reads the next result of the batch.</summary>
    public async Task ReadNextAsync(NpgsqlDataReader reader, CancellationToken cancellation)
    {
        await reader.NextResultAsync(cancellation);
        while (await reader.ReadAsync(cancellation))
        {
            var entry = _entries[reader.GetInt64(0) - 1];
            _values[(entry.Payment.Id, entry.Counter.Id)] = reader.GetDouble(1);
        }
    }

    /// <summary>Returns a payment's vector with its counters appended.</summary>
    public NamedVector Extend(string paymentId, NamedVector vector) => _set.AddTo(
        vector, [.. _set.Counters.Select(counter => _values.GetValueOrDefault((paymentId, counter.Id), double.NaN))]);
}
