using Ecom.Fraud.Rings;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Fraud.Storage;

/// <summary>Makes one ring of the customers and rings that a payment ties together.</summary>
internal static class RingUnion
{
    /// <summary>Adds to a batch what a plan changes of rings. It needs their lock.</summary>
    public static void Add(NpgsqlBatch batch, RingPlan plan)
    {
        const string Form = """
            insert into rings (ring_id, customers, formed_at, grown_at) values ($1, 0, $2, $2)
            on conflict (ring_id) do nothing
            """;
        const string Lock = """
            select from ring_customers where customer_id = any($1) or ring_id = any($2)
            order by customer_id collate "C"
            for update
            """;
        const string Move = """
            update ring_customers set ring_id = $1, joined_at = coalesce(joined_at, $2)
            where customer_id = any($3) or ring_id = any($4)
            """;
        const string Absorb = """
            update rings set customers = 0, merged_into = $1 where ring_id = any($2) or merged_into = any($2)
            """;
        const string Grow = """
            update rings
            set customers = (select count(*) from ring_customers where ring_customers.ring_id = rings.ring_id),
                position = nextval('ring_positions'), grown_at = greatest(grown_at, $2)
            where ring_id = $1
            """;

        batch.Add(Form, Id(), At());
        batch.Add(Lock, Joining(), Absorbed());
        batch.Add(Move, Id(), At(), Joining(), Absorbed());
        batch.Add(Absorb, Id(), Absorbed());
        batch.Add(Grow, Id(), At());

        NpgsqlParameter<Guid> Id() => new() { TypedValue = plan.RingId!.Value };

        NpgsqlParameter<DateTime> At() => new() { TypedValue = plan.Payment.At.UtcDateTime };

        NpgsqlParameter<string[]> Joining() => new() { TypedValue = [.. plan.Joining] };

        NpgsqlParameter<Guid[]> Absorbed() => new() { TypedValue = [.. plan.Absorbed] };
    }
}
