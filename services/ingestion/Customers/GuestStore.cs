using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.RawLog;
using Ecom.Shops.Privacy;
using Ecom.Storage.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Customers;

/// <summary>Finds the browsers on which a person was a guest: table <c>buyer_emails</c>.</summary>
internal static class GuestStore
{
    /// <summary>An address on more browsers than this is not one person's. A shop's till may use one.</summary>
    public const int MaxBrowsers = 100;

    /// <summary>The indexed hash of a logged payment's address. It is empty if the payment has none.</summary>
    public const string PaymentEmail = """left(split_part(body, '"emailHash":"', 2), 32)""";

    private const string IsOnBrowser = """
        hashtext(coalesce(customer_id, anonymous_id)) = hashtext(@browser)
        and customer_id is null and anonymous_id = @browser
        """;

    // Each time at which the guest was on the browser, and the nearest times at which someone else was.
    private const string Neighbours = $"""
        with guests as materialized (
            select at, email_hash, order_id from buyer_emails where owner = @browser and is_guest
            union all
            select occurred_at, {PaymentEmail}, body::json ->> 'orderId' from events
            where {IsOnBrowser} and kind = 'PaymentAttempted'
        ), marks as materialized (
            select at,
                email_hash = any(@emails || array(select email_hash from guests where order_id = @orderId)) as own
            from guests where email_hash <> ''
            union select at, true from unnest(@orderTimes) as at
            union select greatest(at, 'epoch'), false from sign_ins where anonymous_id = @browser and customer_id <> @id
            union select 'epoch', false from identities where anonymous_id = @browser and customer_id <> @id
            union select occurred_at, false from events
            where hashtext(coalesce(customer_id, anonymous_id))
                    = any(array(select hashtext(i.customer_id) from identities i where i.anonymous_id = @browser))
                and anonymous_id = @browser and customer_id <> @id
        )
        select at, (select max(o.at) from marks o where not o.own and o.at <= m.at),
            (select min(o.at) from marks o where not o.own and o.at >= m.at)
        from marks m where own
        """;

    private static readonly TimeSpan _visitMargin = TimeSpan.FromMinutes(30);

    /// <summary>Stores where accepted events gave an address, in the open transaction.</summary>
    public static Task AddAsync(
        NpgsqlConnection connection, PersonalData personal, ReadEvent[] accepted, CancellationToken cancellation)
    {
        const string Sql =
            "insert into buyer_emails select * from unnest(@Owners, @Guests, @Times, @Hashes, @Orders, @Customers)";

        // A buyer's own id stands for their address, which a connector sends in another event.
        var rows = Array.FindAll(accepted, read => IsGuestCheckout(read)
            || read is { BuyerEmailHash: not null } and ({ Message: OrderPlaced } or { CustomerId: null }));
        return rows is [] ? Task.CompletedTask : connection.ExecuteAsync(
            Sql,
            new
            {
                Owners = Array.ConvertAll(
                    rows, read => (IsGuestCheckout(read) ? null : read.CustomerId) ?? read.AnonymousId ?? ""),
                Guests = Array.ConvertAll(rows, read => read.CustomerId is null || IsGuestCheckout(read)),
                Times = Array.ConvertAll(rows, read => read.OccurredAt.UtcDateTime),
                Hashes = Array.ConvertAll(rows, read =>
                    IsGuestCheckout(read) ? CustomerKey.HashId(personal, read.CustomerId!) : read.BuyerEmailHash),
                Orders = Array.ConvertAll(rows, read =>
                    (read.Message as OrderPlaced)?.OrderId ?? (read.Message as PaymentAttempted)?.OrderId),
                Customers = Array.ConvertAll(rows, read => IsGuestCheckout(read) ? read.CustomerId : ""),
            },
            cancellation);
    }

    /// <summary>Adds a link to each guest's checkout, unless a customer has signed in on its browser.</summary>
    public static async Task<ReadEvent[]> LinkAsync(
        NpgsqlConnection connection, ReadEvent[] accepted, CancellationToken cancellation)
    {
        const string Sql = "select anonymous_id from identities where anonymous_id = any(@browsers)";

        string[] browsers = [.. accepted.Where(IsGuestCheckout).Select(read => read.AnonymousId!)];
        if (browsers is [])
        {
            return accepted;
        }

        var taken = (await connection.QueryAsync<string>(Sql, new { browsers }, cancellation)).ToHashSet();
        return Array.ConvertAll(accepted, read =>
            IsGuestCheckout(read) && !taken.Contains(read.AnonymousId!)
                ? read with { Link = read.CreateLink(new Source()) }
                : read);
    }

    /// <summary>Returns the customers whose addresses were typed on a browser.</summary>
    public static async Task<string[]> FindBuyersAsync(
        NpgsqlConnection connection, string browser, CancellationToken cancellation)
    {
        const string Sql = """
            select distinct customer_id from buyer_emails where owner = @browser and customer_id <> '' limit @MaxMatches
            """;

        var ids = await connection.QueryAsync<string>(
            Sql, new { browser, CustomerSearchReader.MaxMatches }, cancellation);
        var merged = await MergedCustomers.FindAsync(connection, ids, cancellation);
        return [.. ids.Select(id => merged.GetValueOrDefault(id, id)).Distinct()];
    }

    public static Task EraseAsync(NpgsqlConnection connection, PersonScope scope, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            $"""
            delete from buyer_emails where owner = any(@Ids) and not is_guest;
            delete from buyer_emails where email_hash = any(@Hashes) and customer_id = any(@Ids);
            delete from buyer_emails where owner = any(@Browsers) and is_guest
                and (owner <> all(@Shared) or visit_owner(owner, at, {PersonScope.Guest}) = @customerId)
            """,
            scope,
            cancellation);

    /// <summary>Returns whether the log has anonymous events of a browser.</summary>
    public static async Task<bool> ExistsAsync(
        NpgsqlConnection connection, string browser, CancellationToken cancellation) =>
        await connection.QueryLogAsync<bool>(
            $"select exists (select from events where {IsOnBrowser})", new { browser }, cancellation) is [true];

    /// <summary>Returns customers who have signed in on a browser.</summary>
    public static Task<List<string>> FindCustomersAsync(
        NpgsqlConnection connection, string browser, CancellationToken cancellation) => connection.QueryAsync<string>(
            "select customer_id from identities where anonymous_id = @browser order by 1 limit @MaxMatches",
            new { browser, CustomerSearchReader.MaxMatches },
            cancellation);

    /// <summary>Returns the browsers on which a guest gave an address, or none if there are too many.</summary>
    public static async Task<List<string>> FindBrowsersAsync(
        NpgsqlConnection connection, string email, CancellationToken cancellation)
    {
        const string Sql = $"""
            select owner from buyer_emails where email_hash = @email and is_guest
            union
            select anonymous_id from events
            where kind = 'PaymentAttempted' and {PaymentEmail} = @email and customer_id is null
                and anonymous_id is not null
            limit @MaxBrowsers + 1
            """;

        var browsers = await connection.QueryLogAsync<string>(Sql, new { email, MaxBrowsers }, cancellation);
        return browsers.Count > MaxBrowsers ? [] : browsers;
    }

    /// <summary>Returns the browsers that a guest used alone, and their visits to the others.</summary>
    /// <remarks>A visit surrounds an order or payment, but reaches at most halfway to someone else's event.</remarks>
    public static async Task<(List<string> Browsers, List<BrowserPeriod> Visits)> FindVisitsAsync(
        NpgsqlConnection connection, string id, string[] emails, GuestOrder? order, CancellationToken cancellation)
    {
        HashSet<string> browsers = order is null ? [] : [order.Browser];
        foreach (var email in emails.Distinct())
        {
            browsers.UnionWith(await FindBrowsersAsync(connection, email, cancellation));
        }

        emails = order?.EmailHash is { } typed ? [.. emails, typed] : emails;
        var (own, visits) = (new List<string>(), new List<BrowserPeriod>());
        foreach (var browser in browsers)
        {
            DateTime[] orderTimes = order?.Browser == browser ? [order.At.UtcDateTime] : [];
            var marks = await connection.QueryLogAsync<(DateTime At, DateTime? Before, DateTime? After)>(
                Neighbours, new { browser, id, emails, orderId = order?.OrderId ?? "", orderTimes }, cancellation);
            if (marks is [{ Before: null, After: null }, ..])
            {
                own.Add(browser);
                continue;
            }

            foreach (var (at, before, after) in marks.OrderBy(mark => mark.At))
            {
                var from = ToMilliseconds(at - GetMargin(at - before));
                var until = ToMilliseconds(at + GetMargin(after - at)).AddMilliseconds(1);
                if (visits is [.., var last] && last.AnonymousId == browser && last.Until >= from)
                {
                    visits[^1] = last with { Until = until };
                }
                else
                {
                    visits.Add(new BrowserPeriod { AnonymousId = browser, From = from, Until = until });
                }
            }
        }

        return (own, visits);
    }

    private static bool IsGuestCheckout(ReadEvent read) => read is
    {
        IsGuest: true, CustomerId: not null, AnonymousId: not null,
        Message: OrderPlaced or PaymentAttempted or CustomEvent { CustomerId: null } or OrderChanged
        {
            Current.Order.IsGuest: true, Previous.Order: null or { IsGuest: false },
        },
    };

    private static TimeSpan GetMargin(TimeSpan? toOther) =>
        toOther / 2 is { } half && half < _visitMargin ? half : _visitMargin;

    // Some services store event times to the millisecond.
    private static DateTimeOffset ToMilliseconds(DateTimeOffset at) =>
        DateTimeOffset.FromUnixTimeMilliseconds(at.ToUnixTimeMilliseconds());
}
