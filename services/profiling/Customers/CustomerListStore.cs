using Dapper;
using Ecom.Hosting.Http;
using Ecom.Profiling.Disputes;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Customers;

/// <summary>Lists the customers that a filter selects.</summary>
internal sealed class CustomerListStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    public static readonly SortFields<string> SortFields = new(
        ("id", "p.customer_id"), ("segment", "g.segment"), ("country", "p.country"), ("orders", "p.orders"),
        ("spent", "p.spent - p.refunded"), ("lastOrderAt", "p.last_order_at"), ("atRisk", "s.at_risk"),
        ("enteredAt", "m.entered_at"));

    /// <summary>The columns of the attributes that can be unknown.</summary>
    public static readonly Dictionary<string, string> Attributes = new()
    {
        ["age"] = "p.birth_year", ["gender"] = "p.gender", ["country"] = "p.country", ["region"] = "p.region",
        ["city"] = "p.city", ["segment"] = "g.segment",
    };

    private const string Tables = """
        from profiles p
        left join customer_segments g on g.customer_id = p.customer_id
        left join predictions s on s.customer_id = p.customer_id
        left join audience_members m on m.customer_id = p.customer_id and m.audience_id = @Audience
        """;

    private const string Found = """
        (starts_with(p.customer_id, @Search) or starts_with(p.customer_id, search_form(@Search))
        or p.customer_id = any(@Id || array(
            select coalesce(customer_id, browser_owner(anonymous_id, placed_at)) from orders
            where order_id in (@Search, ltrim(@Search, '#'), '#' || @Search))))
        """;

    internal const string NotOptedOut = """
        not exists (
            select from consents n where n.customer_id = p.customer_id and n.purpose = 'profiling' and not n.granted)
        """;

    private const string IsMember = "p.customer_id in (select customer_id from list_members where list_id = @Audience)";

    private const string Age = "extract(year from @now at time zone @zone) - p.birth_year";
    private const string Days = "greatest(0, floor(extract(epoch from @now - p.last_order_at) / 86400))";

    public Task<List<ExportedAudience>> ReadAudiencesAsync(string customerId, CancellationToken cancellation)
    {
        const string Sql = """
            select audience_id, name as audience, purpose, entered_at, is_control
            from audience_members join audiences using (audience_id)
            where customer_id = @customerId and retired_at is null order by entered_at, name
            """;

        return database.QueryAsync<ExportedAudience>(Sql, new { customerId }, cancellation);
    }

    public Task<long> CountAsync(CustomerFilter filter, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<long>(
            $"select count(*) {Tables} where {GetCondition(filter)}", GetArguments(filter), cancellation);

    public async Task<IReadOnlyList<ListedCustomer>> ListAsync(
        CustomerFilter filter, int offset, int limit, CancellationToken cancellation)
    {
        // Exact matches of a search come before the ids that only start with its text.
        var sql = $"""
            select p.customer_id, g.segment, p.country, p.orders, p.spent - p.refunded as spent, p.last_order_at,
                   case when p.orders > 0 then round(1 - s.buys_90_days::numeric, 4)::float8 end as leaves,
                   s.at_risk, m.entered_at,
                   {PaymentOutcomeStore.IsKnownFraud} as is_known_fraud
            {Tables} where {GetCondition(filter)}
            order by starts_with(p.customer_id, @Search) and p.customer_id <> @Search,
                     {(filter.IsWinBack ? $"{PaymentOutcomeStore.IsSuspected}," : "")}
                     {SortFields.ToSql(filter.Sort)}, p.customer_id
            offset @offset limit @limit
            """;

        var arguments = GetArguments(filter);
        arguments.AddDynamicParams(new { offset, limit });
        return await database.QueryAsync<ListedCustomer>(sql, arguments, cancellation);
    }

    public async Task AuditExportAsync(CustomerFilter filter, int customers, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await connection.AuditAsync(
            "customers:list", null, new { customers, Filter = filter with { Search = null, Id = null } }, cancellation);
    }

    // Customers who object to profiling are in no report, so only a search finds them.
    private static string GetCondition(CustomerFilter filter)
    {
        (object? Value, string Sql)[] conditions =
        [
            (filter.Audience, IsMember),
            (filter.Segment, "g.segment = @Segment"),
            (filter.Cluster, "(p.customer_id, @Cluster) in (select customer_id, cluster_id from customer_clusters)"),
            (filter.Gender, "p.gender = @Gender"),
            (filter.Country, "p.country = @Country"),
            (filter.Region, "p.region = @Region"),
            (filter.City, "p.city = @City"),
            (filter.MinAge, $"{Age} >= @MinAge"),
            (filter.MaxAge, $"{Age} <= @MaxAge"),
            (filter.MinOrders, "p.orders >= @MinOrders"),
            (filter.MaxOrders, "p.orders <= @MaxOrders"),
            (filter.MinDays, $"p.orders > 0 and {Days} >= @MinDays"),
            (filter.MaxDays, $"p.orders > 0 and {Days} <= @MaxDays"),
            (filter.Cohort, InPeriod("p.first_order_at", "@Cohort")),
            (filter.OrderedIn, $"""
                p.customer_id in (select customer_id from customer_orders where {InPeriod("placed_at", "@OrderedIn")})
                """),
        ];
        var isSearch = filter is { Search.Length: > 0 } or { Id.Length: > 0 };
        var used = conditions.Where(one => one.Value is not null).Select(one => one.Sql)
            .Concat(filter.Unknown?.Split(',').Select(name => $"{Attributes[name]} is null") ?? []);
        if (filter.IsExport || (filter.IsWinBack && !isSearch))
        {
            used = used.Append($"not {PaymentOutcomeStore.IsKnownFraud}");
        }

        return string.Join(" and ", used.Prepend(isSearch ? Found : NotOptedOut));
    }

    private static string InPeriod(string time, string day) =>
        $"date_trunc(@Period, {time} at time zone @zone) = date_trunc(@Period, {day}::timestamp)";

    private DynamicParameters GetArguments(CustomerFilter filter)
    {
        var arguments = new DynamicParameters(
            filter with { Search = CleanText.Clean(filter.Search), Id = filter.Id ?? [] });
        arguments.AddDynamicParams(new { now = clock.GetUtcNow(), zone = shop.TimeZone.Id });
        return arguments;
    }
}
