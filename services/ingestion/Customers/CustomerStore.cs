using System.Text.Json;
using Ecom.Contracts.Customers;
using Ecom.Import.Customers;
using Ecom.Ingestion.Envelopes;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Customers;

/// <summary>
/// Stores customers and their links to browsers in the tables <c>customers</c> and <c>identities</c>.
/// </summary>
internal static class CustomerStore
{
    // Provided values replace the stored ones. Region and city are only replaced together.
    private const string Upsert = """
        insert into customers as c
            (customer_id, country, region, city, birth_year, gender, traits, email_hash, email_domain, phone_hash,
             registered_at, changed_at, is_account)
        select id, country, region, city, birth_year, gender, traits::jsonb, email_hash, email_domain, phone_hash,
               registered_at, changed_at, is_account
        from unnest(@Ids, @Countries, @Regions, @Cities, @BirthYears, @Genders, @Traits, @EmailHashes,
                    @EmailDomains, @PhoneHashes, @RegisteredAt, @ChangedAt, @AreAccounts)
            as said (id, country, region, city, birth_year, gender, traits, email_hash, email_domain, phone_hash,
                     registered_at, changed_at, is_account)
        on conflict (customer_id) do update
        set country = coalesce(excluded.country, c.country),
            region = case when excluded.region is null and excluded.city is null then c.region
                          else excluded.region end,
            city = case when excluded.region is null and excluded.city is null then c.city else excluded.city end,
            birth_year = coalesce(excluded.birth_year, c.birth_year),
            gender = coalesce(excluded.gender, c.gender),
            traits = c.traits || excluded.traits,
            email_hash = coalesce(excluded.email_hash, c.email_hash),
            email_domain = coalesce(excluded.email_domain, c.email_domain),
            phone_hash = coalesce(excluded.phone_hash, c.phone_hash),
            registered_at = coalesce(excluded.registered_at, c.registered_at),
            is_account = excluded.is_account or c.is_account,
            changed_at = greatest(excluded.changed_at, c.changed_at)
        """;

    /// <summary>Returns the account ids among the ids, including those that have the form of a derived id.</summary>
    public static async Task<string[]> FindAccountsAsync(
        NpgsqlConnection connection, string[] ids, CancellationToken cancellation)
    {
        const string Sql = """
            select id from unnest(@ids) as id
            where id !~ @Pattern or (select is_account from customers where customer_id = id)
            """;

        return [.. await connection.QueryAsync<string>(Sql, new { ids, DerivedIds.Pattern }, cancellation)];
    }

    /// <summary>Links browsers to customers in the open transaction.</summary>
    /// <returns>The links that are new.</returns>
    public static async Task<IReadOnlySet<(string AnonymousId, string CustomerId)>> LinkAsync(
        NpgsqlConnection connection,
        IReadOnlyCollection<(string AnonymousId, string CustomerId)> links,
        DateTimeOffset at,
        CancellationToken cancellation)
    {
        const string Sql = """
            insert into identities (anonymous_id, customer_id, linked_at)
            select anonymous_id, customer_id, @at
            from unnest(@Anonymous, @Customers) as i (anonymous_id, customer_id)
            order by anonymous_id, customer_id
            on conflict do nothing
            returning anonymous_id, customer_id
            """;

        var added = await connection.QueryAsync<(string, string)>(
            Sql,
            new
            {
                Anonymous = links.Select(link => link.AnonymousId).ToArray(),
                Customers = links.Select(link => link.CustomerId).ToArray(),
                at,
            },
            cancellation);
        return added.ToHashSet();
    }

    /// <summary>
    /// Writes the traits of identify events in the open transaction. Traits that they omit stay unchanged.
    /// </summary>
    public static async Task WriteAsync(
        NpgsqlConnection connection, IEnumerable<ReadEvent> identified, CancellationToken cancellation)
    {
        var updates = identified
            .GroupBy(e => e.CustomerId!)
            .OrderBy(customer => customer.Key, StringComparer.Ordinal)
            .Select(customer =>
                customer.Select(e => (Said: (CustomerIdentified)e.Message!, e.PhoneHash, e.IsOwnAccount)).ToArray())
            .ToArray();
        if (updates.Length == 0)
        {
            return;
        }

        T?[] Last<T>(Func<CustomerIdentified, T?> read) => Array.ConvertAll(
            updates, customer => customer.Select(one => read(one.Said)).LastOrDefault(value => value is not null));
        var places = Last(one => one.Region is null && one.City is null ? null : one);
        await connection.ExecuteAsync(
            Upsert,
            new
            {
                Ids = Last(one => one.CustomerId),
                Countries = Last(one => one.Country),
                Regions = Array.ConvertAll(places, place => place?.Region),
                Cities = Array.ConvertAll(places, place => place?.City),
                BirthYears = Last(one => one.BirthYear),
                Genders = Last(one => one.Gender),
                Traits = Array.ConvertAll(updates, customer => Merge(customer.Select(one => one.Said.Traits))),
                EmailHashes = Last(one => one.EmailHash),
                EmailDomains = Last(one => one.EmailDomain),
                PhoneHashes = Array.ConvertAll(
                    updates, customer => customer.Select(one => one.PhoneHash).LastOrDefault(hash => hash is not null)),
                RegisteredAt = Last(one => one.RegisteredAt),
                AreAccounts = Array.ConvertAll(updates, customer => customer.Any(one => one.IsOwnAccount)),
                ChangedAt = Array.ConvertAll(updates, customer => customer[^1].Said.IdentifiedAt),
            },
            cancellation);
    }

    private static string Merge(IEnumerable<IReadOnlyDictionary<string, string>> traits)
    {
        var merged = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in traits.SelectMany(one => one))
        {
            merged[name] = value;
        }

        return JsonSerializer.Serialize(merged);
    }
}
