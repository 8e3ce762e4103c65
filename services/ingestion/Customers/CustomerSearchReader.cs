using Ecom.Ingestion.RawLog;
using Ecom.Shops.Privacy;
using Npgsql;

namespace Ecom.Ingestion.Customers;

/// <summary>Finds customers by their id or e-mail address.</summary>
internal sealed class CustomerSearchReader(NpgsqlDataSource database, PersonalData personal)
{
    public const int MaxMatches = 20;

    public async Task<IReadOnlyList<CustomerMatch>> FindAsync(string text, CancellationToken cancellation)
    {
        const string Sql = """
            select customer_id, (array['id', 'email', 'payment'])[min(rank)] as matched_by
            from (
                select @text as customer_id, 1 as rank
                where exists (select from customers where customer_id = @text) or exists (
                    select from events
                    where hashtext(coalesce(customer_id, anonymous_id)) = hashtext(@text) and customer_id = @text)
                union all
                select customer_id, 2 from customers where email_hash = @Hash
                union all
                select customer_id, 3 from events
                where kind = 'PaymentAttempted' and left(split_part(body, '"emailHash":"', 2), 32) = @Hash
                    and customer_id is not null
            ) found
            group by customer_id order by min(rank), customer_id limit @MaxMatches
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await connection.QueryLogAsync<CustomerMatch>(
            Sql, new { text, personal.Email(text)?.Hash, MaxMatches }, cancellation);
    }
}

/// <summary>A customer that a search found.</summary>
/// <param name="CustomerId">The shop's id of the customer.</param>
/// <param name="MatchedBy">
/// What matched: "id", "email" for the account's address, or "payment" for the address given with a payment.
/// </param>
internal sealed record CustomerMatch(string CustomerId, string MatchedBy);
