using System.Runtime.CompilerServices;
using Ecom.Features;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.FeatureStore.TrainingSets;

/// <summary>An hour in which a known customer visited the shop, as a line of the NDJSON response.</summary>
internal sealed record VisitRow
{
    public required string CustomerId { get; init; }

    /// <summary>Start of the hour, UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>
    /// When the visit could first be attributed to the customer. It is later than the hour if the customer signed in on
    /// that browser afterwards.
    /// </summary>
    public required DateTimeOffset KnownAt { get; init; }

    /// <summary>The number of product views.</summary>
    public required int Views { get; init; }

    /// <summary>The number of products added to the cart.</summary>
    public required int Carts { get; init; }

    /// <summary>The number of searches.</summary>
    public required int Searches { get; init; }
}

/// <summary>Reads customers' visits by hour for training, with the time at which each became known.</summary>
internal sealed class VisitReader(NpgsqlDataSource database)
{
    // An anonymous visit is attributed to its owner from their first sign-in on that browser.
    private const string ByHour = """
        with links as (
            select anonymous, customer, min(at) as at, count(*) over (partition by anonymous) > 1 as shared
            from shop_events
            where kind = 'CustomerIdentified' and anonymous is not null and customer is not null
            group by anonymous, customer
        ), visits as (
            select customer, at, null::timestamptz as linked, kind from shop_events
            where kind = any($1) and at >= $2 and customer is not null
            union all
            select links.customer, e.at, links.at, kind from shop_events e
            join links on links.anonymous = e.anonymous
                and (not links.shared or links.customer = browser_owner(e.anonymous, e.at))
            where kind = any($1) and e.at >= $2 and e.customer is null
        )
        select customer, date_trunc('hour', at, 'utc'), greatest(date_trunc('hour', at, 'utc'), linked),
               count(*) filter (where kind = 'ProductViewed')::int,
               count(*) filter (where kind = 'ProductAdded')::int, count(*) filter (where kind = 'Searched')::int
        from visits
        group by 1, 2, 3
        order by 2, 1, 3
        """;

    private static readonly string[] _kinds =
    [
        .. new[]
        {
            ShopEventKind.ProductViewed, ShopEventKind.ProductClicked, ShopEventKind.ProductAdded,
            ShopEventKind.ProductRemoved, ShopEventKind.ProductWished, ShopEventKind.ProductReviewed,
            ShopEventKind.PageViewed, ShopEventKind.Searched, ShopEventKind.ListViewed, ShopEventKind.CartViewed,
            ShopEventKind.CheckoutStarted, ShopEventKind.RecommendationClicked,
        }.Select(kind => kind.ToString()),
    ];

    /// <summary>Streams the visits since an instant, or all visits if it is null, oldest first.</summary>
    public async IAsyncEnumerable<VisitRow> ReadAsync(
        DateTimeOffset? after, [EnumeratorCancellation] CancellationToken cancellation)
    {
        await using var connection = await database.OpenSlowReaderAsync(cancellation);
        await using var command = new NpgsqlCommand(ByHour, connection) { CommandTimeout = 0 };
        command.Parameters.Add(new NpgsqlParameter<string[]> { TypedValue = _kinds });
        command.Parameters.Add(new NpgsqlParameter<DateTime>
        {
            TypedValue = (after ?? DateTimeOffset.UnixEpoch).UtcDateTime,
        });
        await using var row = await command.ExecuteReaderAsync(cancellation);
        while (await row.ReadAsync(cancellation))
        {
            yield return new VisitRow
            {
                CustomerId = row.GetString(0),
                At = new DateTimeOffset(row.GetDateTime(1)),
                KnownAt = new DateTimeOffset(row.GetDateTime(2)),
                Views = row.GetInt32(3),
                Carts = row.GetInt32(4),
                Searches = row.GetInt32(5),
            };
        }
    }
}
