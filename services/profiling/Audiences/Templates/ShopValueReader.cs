using Ecom.Contracts.Behaviour;
using Ecom.Features;
using Ecom.Profiling.Audiences.Calendar;
using Ecom.Profiling.Audiences.References;
using Ecom.Profiling.Events;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences.Templates;

/// <summary>Reads which values the shop has, for templates, suggestions and warnings about missing data.</summary>
internal sealed class ShopValueReader(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    private static readonly string[] _events =
    [
        .. Enum.GetValues<InteractionKind>()
            .Where(kind => kind == InteractionKind.PageViewed || StandardEvents.Interactions.Any(e => e.Kind == kind))
            .Select(StandardEvents.GetName),
        "Order Completed", "Order Refunded", "Order Cancelled",
    ];

    private static readonly Dictionary<string, string> _sources = new()
    {
        ["event"] = $"""
            with recursive names (name) as (
                select min(name) from custom_events
                union all
                select (select min(name) from custom_events where name > names.name) from names where name is not null)
            (select name, null from names limit 10000) union all select unnest(@events), null
            union all (select name collate "default", null from ({EventStore.Names}) stored limit 10000)
            """,
        ["category"] = "select unnest(categories), null from products",
        ["brand"] = "select brand, null from products",
        ["group"] = "select coalesce(group_id, product_id), name from products where not is_charge",
        ["attribute"] = "select jsonb_object_keys(attributes), null from products",
        ["device"] = "select unnest(array['desktop', 'mobile', 'tablet']), null",
        ["cluster"] = "select cluster_id::text, name from clusters",
        ["audience"] = "select name, null from audiences where retired_at is null",
    };

    public static IReadOnlyCollection<string> Kinds => _sources.Keys;

    public string Currency => shop.BaseCurrency;

    public Task<TemplateValues> ReadAsync(CancellationToken cancellation)
    {
        const string Named = "from events where name collate \"C\" =";
        const string Sql = $"""
            with sold as (
                select coalesce(group_id, product_id) as group_id, categories[cardinality(categories)] as category,
                    count(*) as lines
                from (select products from orders order by placed_at desc limit 2000) recent
                cross join unnest(recent.products) as product_id left join products using (product_id)
                where is_charge is not true group by 1, 2
            )
            select (select group_id from sold group by 1 order by sum(lines) desc, 1 limit 1) as "group",
                   (select group_id from sold group by 1 order by sum(lines) desc, 1 limit 1 offset 1) as other_group,
                   (select category from sold where category is not null
                    group by 1 order by sum(lines) desc, 1 limit 1) as category,
                   (select percentile_disc(0.8) within group (order by spent - refunded)
                    from profiles tablesample system ((
                        select least(100, 5e6 / greatest(1, reltuples))
                        from pg_class where oid = 'profiles'::regclass)) repeatable (1)
                    where orders > 0) as high_spend,
                   coalesce((select max(at) {Named} '{Cart.Added}'), (select max(updated_at) from carts))
                       is not null as has_carts,
                   (select max(at) {Named} 'Checkout Started') is not null as has_checkouts,
                   (select max(at) {Named} 'Product Viewed') is not null as has_views,
                   exists (select from birthdays) as has_birthdays,
                   exists (select from customers where registered_at is not null) as has_registrations,
                   (select max(at) >= @since {Named} 'Email Opened') is true as has_recent_opens,
                   (select min(at) < @since {Named} 'Email Opened') is true as has_older_opens
            """;

        var since = clock.GetUtcNow().AddDays(-90);
        return database.QuerySingleAsync<TemplateValues>(Sql, new { since }, cancellation);
    }

    /// <summary>Returns the values of some of <see cref="Kinds"/> that contain a text, with groups last.</summary>
    public Task<List<Suggestion>> SuggestAsync(string[] kinds, string search, CancellationToken cancellation)
    {
        var sql = $"""
            select value, min(label) as label
            from ({string.Join(" union all ", kinds.Select(kind => $"({_sources[kind]})"))}) known (value, label)
            where value <> '' and search_form(concat_ws(' ', value, label)) {TextSearch.HasAllWords}
            group by value order by 2 nulls first, 1 limit 200
            """;

        return database.QueryAsync<Suggestion>(sql, new { search, events = _events }, cancellation);
    }

    /// <summary>Explains which birthdays, replenishments, predictions or members a condition lacks.</summary>
    public async Task<IReadOnlyList<string>> FindMissingAsync(
        CheckedCondition condition, CancellationToken cancellation)
    {
        var notes = new List<string>();
        var used = condition.Rule.Features;
        if (used.Contains(CalendarFieldQuery.Birthday) && shop.Description.StoreBirthdays is not true)
        {
            notes.Add("Birthdays are not stored. An administrator can turn them on in the shop's settings, or with "
                + "./ecom shop --store-birthdays. Then import or send your customers again.");
        }
        else if (used.Contains(CalendarFieldQuery.Birthday) && !await ExistsAsync("select from birthdays"))
        {
            notes.Add("No birthday is known yet. Import your customers, or send the trait birthday.");
        }

        if (used.Any(name => name.StartsWith(CalendarFieldQuery.Replenishment, StringComparison.Ordinal))
            && !await ExistsAsync("select from replenishments"))
        {
            notes.Add("Nobody currently buys a product regularly, so no replenishment is due.");
        }

        if (new CustomerFields([]).All.Any(field => field.IsPredicted && used.Contains(field.Name))
            && !await ExistsAsync("select from predictions"))
        {
            notes.Add("There are no predictions yet, so conditions on them match nobody.");
        }

        foreach (var id in ConditionValues.GetConstants(condition.Rule, "cluster").OfType<NumberLiteral>())
        {
            if (!await ExistsAsync("select from clusters where cluster_id = @Value", new { id.Value }))
            {
                notes.Add($"There is no cluster {id.Value}. The customer overview lists the current clusters.");
            }
        }

        var products = CalendarFieldQuery.NamedProducts.Replace("{0}", "@name", StringComparison.Ordinal);
        foreach (var (function, name) in Measure.FindAll(condition.Text))
        {
            if (function == CalendarFieldQuery.Replenishment && !await ExistsAsync(products, new { name }))
            {
                notes.Add($"The catalogue has no product, group, category or brand \"{name}\".");
            }
        }

        if (AudienceGraph.FindReferences(condition.Text) is [_, ..] ids && await ExistsAsync(
            "select from audiences where audience_id = any(@ids) and (filled_at is null or is_updating)", new { ids }))
        {
            notes.Add("An audience that it refers to is still being filled, so its size can change.");
        }

        return notes;

        Task<bool> ExistsAsync(string rows, object? values = null) =>
            database.ExecuteScalarAsync<bool>($"select exists ({rows})", values, cancellation);
    }
}
