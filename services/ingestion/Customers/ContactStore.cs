using System.Text;
using Ecom.Api;
using Ecom.Ingestion.Envelopes;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;
using Ecom.Storage.Audit;
using Ecom.Storage.Customers;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.Customers;

/// <summary>Stores names, addresses and phone numbers, encrypted, in the table <c>contact_details</c>.</summary>
internal sealed class ContactStore(
    NpgsqlDataSource database, PersonalData personal, IOptions<PrivacyOptions> privacy, Shop shop)
{
    public const string DeleteAll = "delete from contact_details";

    /// <summary>Gives the customer @Target the details that only @Source has.</summary>
    public const string Merge = $"""
        with moved as (delete from contact_details where customer_id = @Source returning *)
        insert into contact_details as c select @Target, field, value, is_typed, at, words from moved
        {KeepBest} and c.is_typed
        """;

    private const string KeepBest = """
        on conflict (customer_id, field) do update
        set value = excluded.value, is_typed = excluded.is_typed, at = excluded.at, words = excluded.words
        where (not excluded.is_typed, excluded.at) >= (not c.is_typed, c.at)
        """;

    // A customer has one such field for each shipping address. It ends with the address's hash.
    private const string ShippingPrefix = "shipping:";

    private const string Unreadable = "Some details were encrypted with another Privacy:HashKey. Restore that key, or "
        + "send or import the customer's details again.";

    private readonly DataCipher _cipher = new(privacy.Value, "ecom ingestion contact details");

    /// <summary>Stores the details of events in the open transaction, after their keys.</summary>
    /// <remarks>Duplicates count too, so that importing a file again fills in the details.</remarks>
    public async Task AddAsync(
        NpgsqlConnection connection, IEnumerable<ReadEvent> events, CancellationToken cancellation)
    {
        // An address that is no key of the customer is a placeholder, or someone else's.
        const string Sql = $"""
            insert into contact_details as c
            select distinct on (id, field) id, field, value, is_typed, at, string_to_array(words, ' ')
            from unnest(@Ids, @Fields, @Values, @AreTyped, @Times, @Words, @Keys)
                with ordinality as sent (id, field, value, is_typed, at, words, key, number)
            where field <> 'email'
                or exists (select from customer_keys where customer_id = id and value_hash = key offset 0)
            order by id, field, is_typed, at desc, number desc
            {KeepBest}
            """;

        var rows = (
            from read in events
            where read is { Contact: not null, CustomerId: not null }
            from detail in List(read.Contact!)
            where detail.Text is not null
            select (Read: read, detail.Field, Text: detail.Text!)).ToArray();
        if (rows is [])
        {
            return;
        }

        var ids = Array.ConvertAll(rows, row => row.Read.CustomerId!);
        await DemoteUnreadableAsync(connection, ids, cancellation);
        await connection.ExecuteAsync(
            Sql,
            new
            {
                Ids = ids,
                Fields = Array.ConvertAll(rows, row => row.Field),
                Values = Array.ConvertAll(rows, row => _cipher.Encrypt(Encoding.UTF8.GetBytes(row.Text))),
                AreTyped = Array.ConvertAll(rows, row => row.Read.Contact!.AreTyped),
                Times = Array.ConvertAll(rows, row => row.Read.OccurredAt.UtcDateTime),
                Words = Array.ConvertAll(rows, row => row.Field == "name" ? string.Join(' ', Hash(row.Text)) : null),
                Keys = Array.ConvertAll(rows, row => row.Field == "email" ? personal.Email(row.Text)?.Hash : null),
            },
            cancellation);

        static (string Field, string? Text)[] List(ContactDetails sent) =>
        [
            ("name", sent.Name), ("email", sent.Email), ("phone", sent.Phone), ("address", sent.Address),
            (ShippingPrefix + sent.Shipping?.Hash, sent.Shipping?.Text),
        ];
    }

    /// <summary>Returns the details of customers, each given by any of their ids, and audits that.</summary>
    public async Task<List<CustomerContact>> RevealAsync(string[] ids, bool shipping, CancellationToken cancellation)
    {
        if (shop.Description.StoreContacts is not true)
        {
            return [];
        }

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var found = await ReadAsync(connection, ids, shipping, cancellation);
        if (found.Count > 0)
        {
            var subject = found is [var only] ? $"customer:{only.CustomerId}" : "contacts:list";
            await connection.AuditAsync(subject, null, new { Customers = found.Count }, cancellation);
        }

        return found;
    }

    public async Task<List<CustomerContact>> ReadAsync(
        NpgsqlConnection connection, string[] ids, bool shipping, CancellationToken cancellation)
    {
        const string Sql = $"""
            select customer_id, field, value, is_typed from contact_details
            where customer_id = any(@all) and (@shipping or not field ^@ '{ShippingPrefix}')
            """;

        var merged = await MergedCustomers.FindAsync(connection, ids, cancellation);
        string[] all = [.. ids, .. merged.Values];
        var rows = (await connection.QueryAsync<(string Id, string Field, byte[] Value, bool IsTyped)>(
            Sql, new { all, shipping }, cancellation)).ToLookup(row => row.Id);
        return
        [
            .. from id in ids.Distinct()
               let own = rows[merged.GetValueOrDefault(id, id)]
               let values = own.ToDictionary(row => row.Field, row => Decrypt(row.Value))
               let addresses = values.Keys.Where(field => field.StartsWith(ShippingPrefix, StringComparison.Ordinal))
               where values.Count > 0
               select new CustomerContact(
                   id,
                   values.GetValueOrDefault("name"),
                   values.GetValueOrDefault("email"),
                   values.GetValueOrDefault("phone"),
                   values.GetValueOrDefault("address"),
                   [.. own.Where(row => row.IsTyped).Select(row => row.Field).Except(addresses).Order()],
                   values.ContainsValue(null) ? Unreadable : null)
               {
                   ShippingAddresses = shipping
                       ? addresses.Where(field => values[field] is not null)
                           .ToDictionary(field => field[ShippingPrefix.Length..], field => values[field]!)
                       : null,
               },
        ];
    }

    /// <summary>Returns the customers whose name has every word of a text.</summary>
    public async Task<IEnumerable<CustomerMatch>> FindAsync(string text, CancellationToken cancellation)
    {
        const string Sql = """
            with found as materialized (select customer_id from contact_details where words @> @words)
            select customer_id, 'name' as matched_by from found order by 1 limit @MaxMatches
            """;

        return shop.Description.StoreContacts is true && Hash(text) is [_, ..] words
            ? await database.QueryAsync<CustomerMatch>(
                Sql, new { words, CustomerSearchReader.MaxMatches }, cancellation)
            : [];
    }

    /// <summary>Deletes all details if the shop has turned them off, perhaps in its configuration.</summary>
    public Task PruneAsync(CancellationToken cancellation) => shop.Description.StoreContacts is false
        ? database.ExecuteAsync(DeleteAll, null, cancellation)
        : Task.CompletedTask;

    // A detail that was encrypted with a lost key loses to any that is sent, however old.
    private async Task DemoteUnreadableAsync(NpgsqlConnection connection, string[] ids, CancellationToken cancellation)
    {
        const string Sql = """
            update contact_details set is_typed = true, at = '-infinity'
            where customer_id = any(@ids) and value = any(@values)
            """;

        var stored = await connection.QueryAsync<byte[]>(
            "select value from contact_details where customer_id = any(@ids)", new { ids }, cancellation);
        if (stored.Where(value => Decrypt(value) is null).ToArray() is [_, ..] values)
        {
            await connection.ExecuteAsync(Sql, new { ids, values }, cancellation);
        }
    }

    private string[] Hash(string name) =>
    [
        .. SearchWords.Split(name).SelectMany(word => word.Split('-', ','))
            .Select(word => string.Concat(word.Where(char.IsLetterOrDigit))).Where(word => word.Length > 0)
            .Select(word => personal.Hash(PersonalKind.Name, word)),
    ];

    private string? Decrypt(byte[] stored) =>
        _cipher.TryDecrypt(stored) is { } text ? Encoding.UTF8.GetString(text) : null;
}
