using System.Data;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.RawLog;
using Ecom.Shops;
using Ecom.Shops.Privacy;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Customers;

/// <summary>Finds customers by any of their ids or keys.</summary>
internal sealed class CustomerSearchReader(
    NpgsqlDataSource database, CustomerKeyStore keys, PersonalData personal, Shop shop)
{
    public const int MaxMatches = 20;

    private const string IsKnown = """
        exists (select from customers where customer_id = @id) or exists (
            select from events
            where hashtext(coalesce(customer_id, anonymous_id)) = hashtext(@id) and customer_id = @id)
        """;

    public async Task<IReadOnlyList<CustomerMatch>> FindAsync(string text, CancellationToken cancellation)
    {
        const string Sql = $"""
            select customer_id, (array['id', 'email', 'phone', 'payment'])[min(rank)] as matched_by
            from (
                select @id as customer_id, 1 as rank where {IsKnown}
                union all
                select customer_id, 1 from merged_customers where merged_id = @id
                union all
                select customer_id, 2 from customers where email_hash = @Hash
                union all
                select customer_id, array_position(array['payment', 'email', 'phone'], kind) from customer_keys
                where value_hash = any(@hashes) or id_hash = any(@hashes)
                union all
                select customer_id, 4 from events
                where kind = 'PaymentAttempted' and {GuestStore.PaymentEmail} = @Hash and customer_id is not null
            ) found
            group by customer_id order by min(rank), customer_id limit @MaxMatches
            """;

        var phone = text.Any(char.IsLetter) ? null : text;
        string[] hashes =
        [
            .. PhoneSpellings.List(phone, shop.Description.Country).Prepend(phone)
                .SelectMany(spelling => CustomerKey.From(personal, text, spelling, text))
                .SelectMany(key => key.Hashes).Distinct(),
        ];
        return await database.QueryLogAsync<CustomerMatch>(
            Sql, new { id = text, personal.Email(text)?.Hash, hashes, MaxMatches }, cancellation);
    }

    /// <summary>Returns the ids and keys of the customer with the given id, or null if there is none.</summary>
    public async Task<CustomerIdentity?> ReadIdentityAsync(string id, CancellationToken cancellation)
    {
        // One snapshot, because a merge between the reads would hide the customer.
        await using var connection = await database.OpenTransactionAsync(cancellation, IsolationLevel.RepeatableRead);
        var person = await keys.FindPersonAsync(connection, id, cancellation);
        if (!await ExistsAsync(connection, person.CustomerId, cancellation))
        {
            return null;
        }

        var others = new List<CustomerMatch>();
        foreach (var key in (await CustomerKeyStore.FindCommonAsync(connection, [person.CustomerId], cancellation))
            .SelectMany(common => common).Take(MaxMatches))
        {
            var holders = await CustomerKeyStore.FindHoldersAsync(connection, key, cancellation);
            others.AddRange(holders.Ids.Except(person.Ids).Select(other => new CustomerMatch(other, key.Kind)));
        }

        return new CustomerIdentity(
            person.CustomerId,
            await CustomerStore.FindAccountsAsync(connection, [person.CustomerId], cancellation) is [_],
            person.GetFormerIds(),
            HashedKeys.From(person),
            [.. others.DistinctBy(other => other.CustomerId).Take(MaxMatches)]);
    }

    public static async Task<bool> ExistsAsync(
        NpgsqlConnection connection, string id, CancellationToken cancellation) =>
        await connection.QueryLogAsync<bool>($"select {IsKnown}", new { id }, cancellation) is [true];
}
