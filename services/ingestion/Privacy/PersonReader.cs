using System.Data;
using Ecom.Contracts.Orders;
using Ecom.Import.Customers;
using Ecom.Ingestion.Customers;
using Ecom.Ingestion.Orders;
using Ecom.Ingestion.RawLog;
using Ecom.Shops.Privacy;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Privacy;

/// <summary>Finds the customers and guests whom a request may mean.</summary>
internal sealed class PersonReader(
    NpgsqlDataSource database,
    CustomerKeyStore keys,
    MergeStore merges,
    OrderStore orders,
    AssessedBuyerStore assessed,
    ErasedIds erased,
    PersonalData personal)
{
    /// <summary>Returns the candidates. At most one of them needs no check.</summary>
    public async Task<List<FoundPerson>> FindAsync(PersonRequest request, CancellationToken cancellation)
    {
        const string Emails =
            "select distinct value_hash from customer_keys where customer_id = @id and kind = 'email'";

        var hashes = request.GetHashes(personal);
        var matches = request.OrderId is not null ? await FindByOrderAsync(request, hashes, cancellation)
            : request.Email is not null ? await FindByEmailAsync(request, hashes, cancellation)
            : await FindByIdAsync(request, cancellation);
        if (matches is [{ CustomerId: { } id, NeedsCheck: false }, ..])
        {
            foreach (var email in (await database.QueryAsync<string>(Emails, new { id }, cancellation)).Except(hashes))
            {
                await assessed.CopyAsync(new BuyerSearch(email, null), cancellation);
            }
        }

        return matches;
    }

    private static FoundPerson Suggest(string id, string matchedBy) =>
        new(id, matchedBy, true, new PersonRequest { CustomerId = id }, new PersonKey(id));

    private async Task<List<FoundPerson>> FindByIdAsync(PersonRequest request, CancellationToken cancellation)
    {
        // One snapshot, because a merge between the reads would hide the customer.
        await using var connection = await database.OpenTransactionAsync(cancellation, IsolationLevel.RepeatableRead);
        var key = new PersonKey(request.GetId()!);
        var id = await keys.ResolveAsync(connection, key.Id, cancellation);
        if (await CustomerSearchReader.ExistsAsync(connection, id, cancellation))
        {
            return [request.CustomerId is null ? Suggest(id, "id") : new(id, "id", false, request, key)];
        }

        var customers = await GuestStore.FindCustomersAsync(connection, id, cancellation);
        var buyers = await GuestStore.FindBuyersAsync(connection, id, cancellation);
        var isGuest = customers is [] && (buyers is [var buyer] ? DerivedIds.IsTyped(buyer)
            : buyers is [] && await GuestStore.ExistsAsync(connection, id, cancellation));
        return isGuest
            ? [new(null, "browser", false, new PersonRequest { AnonymousId = id }, key)]
            : [.. customers.Union(buyers).Select(customer => Suggest(customer, "browser"))];
    }

    // The first hash is that of the address itself.
    private async Task<List<FoundPerson>> FindByEmailAsync(
        PersonRequest request, string[] hashes, CancellationToken cancellation)
    {
        const string Buyers = $"""
            select owner from buyer_emails where email_hash = @email and not is_guest
            union
            select customer_id from events
            where kind = 'PaymentAttempted' and {GuestStore.PaymentEmail} = @email and customer_id is not null
            limit @MaxMatches
            """;
        const string HasEmail = "select exists (select from customer_keys where customer_id = @id and kind = 'email')";

        var (email, matchedBy) = (hashes[0], request.Email is null ? "order" : "email");
        await assessed.CopyAsync(new BuyerSearch(email, null), cancellation);
        var holders = await FindHoldersAsync(hashes, request.Email, cancellation);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var buyers = await connection.QueryLogAsync<string>(
            Buyers, new { email, CustomerSearchReader.MaxMatches }, cancellation);
        var merged = await MergedCustomers.FindAsync(connection, buyers, cancellation);
        buyers = [.. buyers.Select(one => merged.GetValueOrDefault(one, one)).Except(holders)];

        // Anyone can type an address at the checkout, so it only identifies an account that has none of its own.
        // A repeated erasure must not move on to such an account.
        if (holders is [] && buyers is [var id]
            && (await erased.FindAsync(connection, [email], cancellation)).Count == 0
            && !await connection.ExecuteScalarAsync<bool>(HasEmail, new { id }, cancellation))
        {
            (holders, buyers) = (buyers, []);
        }

        var matches = holders is [var only]
            ? [new(only, matchedBy, false, request, new(only) { EmailHash = email, Hashes = hashes })]
            : holders.ConvertAll(holder => Suggest(holder, "email"));
        if ((holders.Count != 1 || request.Guest)
            && await GuestStore.FindBrowsersAsync(connection, email, cancellation) is not [])
        {
            var key = holders is []
                ? new PersonKey(request.GetId() ?? $"guest-{email}") { EmailHash = email, Hashes = hashes }
                : new PersonKey($"guest-{email}") { EmailHash = email };
            matches.Add(new(null, matchedBy, holders is not [], request with { Guest = true }, key));
        }

        return [.. matches, .. buyers.Select(buyer => Suggest(buyer, "checkout"))];
    }

    // Some shops use the address as the customer's id.
    private async Task<List<string>> FindHoldersAsync(string[] hashes, string? address, CancellationToken cancellation)
    {
        const string Sql = """
            select distinct customer_id from customer_keys where value_hash = any(@hashes) or id_hash = any(@hashes)
            """;

        var holders = (await database.QueryAsync<string>(Sql, new { hashes }, cancellation))
            .Order(StringComparer.Ordinal).Take(CustomerSearchReader.MaxMatches).ToList();
        if (holders.Count > 1)
        {
            await merges.MatchAsync([(holders[0], false)], cancellation);
        }

        await using var connection = await database.OpenConnectionAsync(cancellation);
        foreach (var id in new[] { address, address?.ToLowerInvariant() }.OfType<string>().Distinct())
        {
            holders.AddRange(await CustomerSearchReader.ExistsAsync(connection, id, cancellation) ? [id] : []);
        }

        var merged = await MergedCustomers.FindAsync(connection, holders, cancellation);
        return [.. holders.Select(id => merged.GetValueOrDefault(id, id)).Distinct()];
    }

    private async Task<List<FoundPerson>> FindByOrderAsync(
        PersonRequest request, string[] hashes, CancellationToken cancellation)
    {
        var payments = await assessed.CopyAsync(new BuyerSearch(null, request.OrderId), cancellation);

        // Only the ids that fraud has made up start with a space.
        string[] madeUp = [.. payments.Select(one => one.Owner).Where(owner => owner.StartsWith(' '))];
        var paid = payments.MinBy(one => madeUp.Contains(one.Owner));
        return (await FindBuyersAsync(request, hashes, paid, cancellation))
            .ConvertAll(match => match with { Key = match.Key with { PaymentBrowsers = madeUp } });
    }

    // An order without a browser has no flag, so any guest who was merged into the account may have placed it.
    private async Task<bool> MayBeTypedAsync(OrderPlaced? order, CancellationToken cancellation)
    {
        const string Sql = "select merged_id from merged_customers where customer_id = @id";

        return order?.CustomerId is { } id && !DerivedIds.IsTyped(id) && (order.AnonymousId is null
            ? (await database.QueryAsync<string>(Sql, new { id }, cancellation)).Exists(DerivedIds.IsTyped)
            : order.IsGuest);
    }

    private async Task<List<FoundPerson>> FindBuyersAsync(
        PersonRequest request, string[] hashes, BuyerPayment? paid, CancellationToken cancellation)
    {
        const string Email = "select email_hash from buyer_emails where order_id = @OrderId order by at desc limit 1";

        var order = (await orders.ReadAsync(request.OrderId!, cancellation)).Order;
        if ((order is null && paid is { IsGuest: false } ? paid.Owner : order?.CustomerId) is { } id)
        {
            var buyer = new PersonKey(id) { Hashes = hashes, IsCustomer = true };
            var mayBeTyped = await MayBeTypedAsync(order, cancellation);
            return [new(id, "order", false, request, buyer) { MayBeTyped = mayBeTyped }];
        }

        if (await database.ExecuteScalarAsync<string>(Email, new { request.OrderId }, cancellation) is { } email
            && await FindByEmailAsync(request, [email, .. hashes], cancellation) is [_, ..] matches)
        {
            return matches;
        }

        if ((order?.AnonymousId ?? paid?.Owner) is not { } browser)
        {
            return [];
        }

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var customers = await GuestStore.FindCustomersAsync(connection, browser, cancellation);
        var key = new PersonKey($"guest-{hashes[0]}")
        {
            Order = new GuestOrder(request.OrderId!, browser, order?.PlacedAt ?? paid!.At, paid?.EmailHash),
            Hashes = hashes,
        };
        return
        [
            new(null, "order", customers is not [], request with { Guest = true }, key),
            .. customers.Select(customer => Suggest(customer, "browser")),
        ];
    }
}

/// <summary>A person whom a request may mean, with the key to their data.</summary>
internal sealed record FoundPerson(
    string? CustomerId, string MatchedBy, bool NeedsCheck, PersonRequest Request, PersonKey Key)
{
    /// <summary>Whether a guest may have placed the order with the account's address. A search warns of it.</summary>
    public bool MayBeTyped { get; init; }
}
