using Ecom.Ingestion.Customers;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Privacy;

/// <summary>Adds the payments that a checkout has sent only to fraud to the table <c>buyer_emails</c>.</summary>
internal sealed class AssessedBuyerStore(NpgsqlDataSource database, PrivacyServices services, ErasedIds erased)
{
    /// <summary>Copies what fraud finds, if it is available.</summary>
    /// <returns>The payments of the order, if the search names one.</returns>
    public async Task<List<BuyerPayment>> CopyAsync(BuyerSearch search, CancellationToken cancellation) =>
        (await TryCopyAsync(search, cancellation)).Payments
            .FindAll(one => one.OrderId is not null && one.OrderId == search.OrderId);

    /// <summary>Returns whether a guest paid with an address before a time, and has not been erased.</summary>
    public async Task<(bool HasGuest, string? Error)> HasGuestAsync(
        string email, DateTimeOffset before, CancellationToken cancellation)
    {
        const string Sql =
            "select exists (select from buyer_emails where email_hash = @email and is_guest and at < @before)";

        var (_, error) = await TryCopyAsync(new BuyerSearch(email, null), cancellation);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return (await connection.ExecuteScalarAsync<bool>(Sql, new { email, before }, cancellation)
            && await GuestStore.FindBrowsersAsync(connection, email, cancellation) is not [], error);
    }

    private async Task<(List<BuyerPayment> Payments, string? Error)> TryCopyAsync(
        BuyerSearch search, CancellationToken cancellation)
    {
        // Fraud also hashes placeholder addresses, so an order number must not lead to these rows.
        const string Sql = """
            insert into buyer_emails
            select * from unnest(@Owners, @Guests, @Times, @Hashes)
            except select owner, is_guest, at, email_hash from buyer_emails where owner = any(@Owners)
            """;

        var reply = await services.SendAsync<List<BuyerPayment>>(
            PrivacyServices.Fraud, BuyerSearch.Path, search, cancellation);
        if (reply.Items is not [[_, ..] payments])
        {
            return ([], reply.Error);
        }

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        var gone = await erased.FindAsync(connection, payments.Select(one => one.Owner), cancellation);
        payments.RemoveAll(one => gone.Covers(one.Owner, one.At));
        var rows = payments.Where(one => one.EmailHash is not null).ToArray();
        var columns = new
        {
            Owners = Array.ConvertAll(rows, one => one.Owner),
            Guests = Array.ConvertAll(rows, one => one.IsGuest),
            Times = Array.ConvertAll(rows, one => one.At),
            Hashes = Array.ConvertAll(rows, one => one.EmailHash),
        };
        await connection.ExecuteAsync(Sql, columns, cancellation);
        await connection.CommitAsync(cancellation);
        return (payments, null);
    }
}
