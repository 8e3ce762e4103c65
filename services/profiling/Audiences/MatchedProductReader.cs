using System.Globalization;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Profiles;
using Ecom.Profiling.Audiences.Calendar;
using Ecom.Profiling.Conditions;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;
using Npgsql;

namespace Ecom.Profiling.Audiences;

/// <summary>Reads the products that make customers members of an audience, at the time of the audience clock.</summary>
internal sealed class MatchedProductReader(
    NpgsqlConnection connection, ActiveAudiences? audiences, DateTimeOffset time, TimeZoneInfo zone)
{
    private const int MaxProducts = 20;

    /// <summary>Returns whether the members of an audience can have products.</summary>
    public bool HasProducts(Guid audienceId) => FindSources(audienceId) is not [];

    /// <summary>Returns the products of those members who have any.</summary>
    public async Task<Dictionary<string, MatchedProduct[]>> ReadAsync(
        Guid audienceId, string[] customerIds, CancellationToken cancellation)
    {
        var found = new List<(string Customer, MatchedProduct Product)>();
        foreach (var source in FindSources(audienceId))
        {
            var rows = await ReadAsync(source, customerIds, cancellation);
            found.AddRange(rows);

            // Many shops send these events without their products.
            if (source.Events?.Kind is nameof(InteractionKind.CheckoutStarted) or nameof(InteractionKind.CartViewed))
            {
                string[] others = [.. customerIds.Except(rows.Select(row => row.Customer))];
                var cart = source with { Field = EventFunctions.CartFields[0] };
                found.AddRange(await ReadAsync(cart, others, cancellation));
            }
        }

        return found.GroupBy(row => row.Customer, row => row.Product).ToDictionary(
            own => own.Key, own => own.DistinctBy(product => product.ProductId).Take(MaxProducts).ToArray());
    }

    /// <summary>Adds their products to the entries that will be announced.</summary>
    public async Task<IEnumerable<AudienceMove>> AddToAsync(List<AudienceMove> moves, CancellationToken cancellation)
    {
        var products = new Dictionary<Guid, Dictionary<string, MatchedProduct[]>>();
        foreach (var entered in moves.Where(move => move is { Enters: true, IsAnnounced: true })
            .GroupBy(move => move.Audience.AudienceId, move => move.CustomerId))
        {
            products[entered.Key] = await ReadAsync(entered.Key, [.. entered], cancellation);
        }

        return moves.Select(move => move with
        {
            Products = products.GetValueOrDefault(move.Audience.AudienceId)?.GetValueOrDefault(move.CustomerId),
        });
    }

    // Selects the products of the profile p, with the most recent event or due date first.
    private static string BuildMatches(ProductSource source, EventQuery query)
    {
        if (source.Events is { } events)
        {
            return $"""
                select product_id, min(place) as place from (
                    select e.product_id, rank() over (order by e.at desc) as place
                    {query.Match(events with { ReadsProducts = true }, forAll: false)}
                ) lines where product_id is not null {(source.IsAboutLast ? "and place = 1" : "")} group by 1
                """;
        }

        var named = source.Field.Argument is { } name ? query.AddText(name) : null;
        var limits = source.Limits.Select(limit => string.Create(
            CultureInfo.InvariantCulture,
            $" and due_on - {CalendarFieldQuery.Today} {ConditionQuery.ToSqlOperator(limit.Operator)} {limit.Value}"));
        return $"""
            select product_id, rank() over (order by due_on desc) as place
            from {CalendarFieldQuery.GetReplenishments(named)} and customer_id = p.customer_id {string.Concat(limits)}
            """;
    }

    // A variant without a page, image or price has that of its parent. Of several viewed sizes, the last one is shown.
    private static string BuildDetails(ProductSource source, EventQuery query) => $"""
        select distinct on (item)
            m.product_id, own.name,
            coalesce(own.display_price, own.price, parent.display_price, parent.price) as price,
            coalesce(own.url, parent.url) as url, coalesce(own.image_url, parent.image_url) as image_url,
            (select quantities[array_position(products, m.product_id)] from carts where customer_id = p.customer_id),
            place, {(source.Reason == "viewed" ? "coalesce(own.group_id, m.product_id)" : "m.product_id")} as item
        from ({BuildMatches(source, query)}) m
        left join lateral (select c.* from products c where product_id = m.product_id limit 1) own on true
        left join lateral (select c.* from products c where product_id = own.group_id limit 1) parent on true
        where (own.is_active and parent.is_active and own.is_listed and parent.is_listed
            and not own.is_charge) is not false
        order by item, place, m.product_id
        """;

    private ProductSource[] FindSources(Guid audienceId) =>
        audiences is null ? [] : ProductSource.FindAll(audiences, audienceId);

    private async Task<List<(string Customer, MatchedProduct Product)>> ReadAsync(
        ProductSource source, string[] ids, CancellationToken cancellation)
    {
        var branches = new Junction(LogicalOperator.And, [.. source.Branches.SelectMany(EventQuery.Split)]);
        var values = new CustomerValueReader(
            audiences!.Fields, HostCalls.Flatten(branches).Select(HostCalls.GetFeature).OfType<string>());
        var (filter, query) = (new ConditionQuery(values, branches), new EventQuery("@event"));
        var sql = $"""
            select p.customer_id, matched.* from profiles p {values.Joins}
            cross join lateral (
                select * from ({BuildDetails(source, query)}) details order by place, product_id limit {MaxProducts}
            ) matched
            where p.customer_id = any(@ids) and {filter.Sql} order by place, product_id
            """;

        await using var command = new NpgsqlCommand(sql, connection);
        command.Parameters.Add(new NpgsqlParameter<string[]>("ids", ids));
        values.AddParameters(command, time, zone);
        filter.AddParameters(command);
        query.AddParameters(command);
        var found = new List<(string, MatchedProduct)>();
        await using var row = await command.ExecuteReaderAsync(cancellation);
        while (await row.ReadAsync(cancellation))
        {
            found.Add((row.GetString(0), new MatchedProduct
            {
                ProductId = row.GetString(1),
                Reason = source.Reason,
                Name = row[2] as string,
                Price = row[3] as long?,
                Url = row[4] as string,
                ImageUrl = row[5] as string,
                Quantity = row[6] as int?,
            }));
        }

        return found;
    }
}
