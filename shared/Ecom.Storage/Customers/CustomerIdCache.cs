using Ecom.Hosting.Jobs;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Ecom.Storage.Customers;

/// <summary>Resolves the customer ids in requests. Only a former id costs a query.</summary>
/// <remarks>It holds the hash codes of former ids, which take little memory and need no erasure.</remarks>
public sealed class CustomerIdCache(NpgsqlDataSource database, ILogger<CustomerIdCache> logger)
    : PollingCache("the merged customers", TimeSpan.FromSeconds(1), logger)
{
    private const int PageSize = 5_000;

    private readonly HashSet<int> _former = [];
    private readonly Lock _lock = new();
    private long _last;

    /// <inheritdoc />
    public override IReadOnlyList<string> Tables => ["merged_customers"];

    /// <summary>Middleware that resolves the route value "customerId" and the query parameter "customer".</summary>
    public static async Task ResolveRequestAsync(HttpContext context, RequestDelegate next)
    {
        var (request, cache) = (context.Request, context.RequestServices.GetRequiredService<CustomerIdCache>());
        if (request.RouteValues["customerId"] is string id)
        {
            request.RouteValues["customerId"] = await cache.ResolveAsync(id, context.RequestAborted);
        }

        if (request.Query["customer"] is [{ } filter])
        {
            var query = request.Query.ToDictionary(StringComparer.OrdinalIgnoreCase);
            query["customer"] = await cache.ResolveAsync(filter, context.RequestAborted);
            request.Query = new QueryCollection(query);
        }

        await next(context);
    }

    /// <summary>Returns the current id of a customer.</summary>
    public async ValueTask<string> ResolveAsync(string id, CancellationToken cancellation)
    {
        lock (_lock)
        {
            if (!_former.Contains(id.GetHashCode(StringComparison.Ordinal)))
            {
                return id;
            }
        }

        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await MergedCustomers.ResolveAsync(connection, id, cancellation);
    }

    /// <summary>Adds a former id without waiting for the next refresh.</summary>
    public void Add(string id)
    {
        lock (_lock)
        {
            _former.Add(id.GetHashCode(StringComparison.Ordinal));
        }
    }

    /// <inheritdoc />
    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        const string Sql =
            "select number, merged_id from merged_customers where number > @After order by number limit @PageSize";

        while (await database.QueryAsync<(long Number, string Id)>(Sql, new { After = _last, PageSize }, cancellation)
            is [_, ..] rows)
        {
            rows.ForEach(row => Add(row.Id));
            _last = rows[^1].Number;
        }
    }
}
