using Ecom.Algorithms.Customers;
using Ecom.Contracts.Models;
using Ecom.Profiling.Predictions;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Profiling.Storage;

/// <summary>What predictions of customers are made of: table <c>promoted_models</c>, and their orders.</summary>
internal sealed class PredictionStore(NpgsqlDataSource database)
{
    /// <summary>Makes a promoted model the one that serves; an older promotion loses.</summary>
    public async Task PromoteAsync(ModelPromoted promoted, CancellationToken cancellation)
    {
        const string Sql = """
            insert into promoted_models (model, model_version, artefact_path, artefact_sha256, promoted_at)
            values (@Model, @Version, @ArtefactPath, @ArtefactSha256, @PromotedAt)
            on conflict (model) do update
            set model_version = excluded.model_version, artefact_path = excluded.artefact_path,
                artefact_sha256 = excluded.artefact_sha256, promoted_at = excluded.promoted_at
            where promoted_models.promoted_at < excluded.promoted_at
            """;

        await database.ExecuteAsync(
            Sql,
            new
            {
                promoted.Model,
                promoted.Version,
                promoted.ArtefactPath,
                promoted.ArtefactSha256,
                promoted.PromotedAt,
            },
            cancellation);
    }

    /// <returns>Null before a first promotion.</returns>
    public async Task<PromotedSegmentation?> ReadCurrentAsync(string model, CancellationToken cancellation)
    {
        return await database.QuerySingleOrDefaultAsync<PromotedSegmentation>(
            "select model_version, artefact_path, artefact_sha256 from promoted_models where model = @model",
            new { model },
            cancellation);
    }

    /// <summary>Orders and visits of one customer; nothing for somebody who withdrew "profiling".</summary>
    public async Task<CustomerPast> ReadPastAsync(
        string customerId, DateTimeOffset now, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var found = await CustomerPasts.ReadAsync(connection, [customerId], SinceOf(now), cancellation);
        return found.GetValueOrDefault(customerId) ?? new CustomerPast([], []);
    }

    /// <summary>From when on visits count.</summary>
    public static DateTimeOffset SinceOf(DateTimeOffset now) => now.AddDays(-CustomerRow.VisitDays);

    /// <summary>What lifetime models learn from: all customers of a small shop, a part of a large one's.</summary>
    public async Task<IReadOnlyList<BuyingDays>> ReadBuyingDaysAsync(int most, CancellationToken cancellation)
    {
        const string Sql = """
            select count(distinct day)::int as days, min(day) as first, max(day) as last, sum(spent)::float8 as spent
            from (
                select customer_id, floor(date_part('epoch', placed_at) / 86400)::int as day, spent from customer_orders
                where abs(hashtext(customer_id)::bigint)
                    % greatest(1, (select count(*) from customers) / @most) = 0
            ) own group by customer_id
            """;

        return await database.QueryAsync<BuyingDays>(Sql, new { most }, cancellation);
    }

    /// <summary>Customers after one, by id.</summary>
    public static async Task<string[]> ReadCustomersAsync(
        NpgsqlConnection connection, string after, int count, CancellationToken cancellation)
    {
        return [.. await connection.QueryAsync<string>(
            "select customer_id from customers where customer_id > @after order by customer_id limit @count",
            new { after, count },
            cancellation)];
    }
}
