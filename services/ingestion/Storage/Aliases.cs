using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;
using Npgsql;

namespace Ecom.Ingestion.Storage;

/// <summary>Takes aliases of browsers, whose history a customer can have, but not of other customers.</summary>
internal static class Aliases
{
    /// <summary>The same events; an alias is refused if its previous id is a customer's.</summary>
    public static async Task<IReadOnlyList<ReadEvent>> CheckAsync(
        NpgsqlConnection connection, IReadOnlyList<ReadEvent> events, CancellationToken cancellation)
    {
        // The offsets keep PostgreSQL from reading a whole table into a hash.
        const string Sql = """
            select id from unnest(@ids) as previous (id)
            where exists (select from customers where customer_id = id offset 0)
               or exists (select from identities where customer_id = id offset 0)
               or exists (select from events where kind = 'OrderPlaced' and customer_id = id offset 0)
            """;

        var ids = events.Where(IsAlias).Select(read => read.AnonymousId!).Distinct().ToArray();
        if (ids.Length == 0)
        {
            return events;
        }

        var customers = (await connection.QueryLogAsync<string>(Sql, new { ids }, cancellation)).ToHashSet();
        customers.UnionWith(events.Where(ShowsCustomer).Select(read => read.CustomerId!));
        return
        [
            .. events.Select(read => IsAlias(read) && customers.Contains(read.AnonymousId!) ? Refused(read) : read),
        ];
    }

    private static bool IsAlias(ReadEvent read) => read is { IsAlias: true, AnonymousId: not null, Rejection: null };

    // What the statement above finds of it once it is written: the answer does not depend on what is written together.
    private static bool ShowsCustomer(ReadEvent read) =>
        read is { Rejection: null, CustomerId: not null }
        && (read.AnonymousId is not null || read.Message is CustomerIdentified or OrderPlaced);

    private static ReadEvent Refused(ReadEvent read) => read with
    {
        Message = null,
        Rejection = new Rejection(
            Reasons.CustomersNotMerged,
            "$.previousId",
            "is a customer too; an alias gives a customer the history of a browser, not of another customer"),
    };
}
