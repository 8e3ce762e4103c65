using System.Text.Json;
using Ecom.Profiling.Algorithms.Clusters;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Clusters;

/// <summary>Stores the clusters and their members.</summary>
internal sealed class ClusterStore(NpgsqlDataSource database)
{
    private volatile ClusterTraining? _known;

    /// <summary>Returns the last training, or null before the first.</summary>
    public async Task<ClusterTraining?> FindTrainingAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await FindTrainingAsync(connection, cancellation);
    }

    /// <summary>Returns the shop's totals, or null while profiles wait for the end of an import.</summary>
    public Task<ShopTotals?> FindTotalsAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select count(*) as customers, count(*) filter (where orders > 0) as buyers,
                   coalesce(sum(orders), 0) as orders,
                   (select count(*) from products where categories <> '{}') as categorised
            from profiles having (select max(imported_at) from changed_customers) is null
            """;

        return database.QuerySingleOrDefaultAsync<ShopTotals>(Sql, null, cancellation);
    }

    /// <summary>Returns a sample of buyers that changes little between trainings.</summary>
    public async Task<Buyer[]> ReadSampleAsync(CancellationToken cancellation)
    {
        const string Sql =
            "select customer_id from profiles where orders > 0 order by hashtext(customer_id) limit @MaxBuyers";

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var ids = await connection.QueryAsync<string>(Sql, new { ClusterTrainer.MaxBuyers }, cancellation);
        return [.. (await BuyerReader.ReadAsync(connection, [.. ids], cancellation)).Values];
    }

    /// <summary>Replaces the clusters. If there were or are any, all customers are marked for a refresh.</summary>
    public Task SaveAsync(ClusterTraining training, CancellationToken cancellation)
    {
        const string Sql = """
            insert into changed_customers (customer_id, live, visit, regrouped)
            select customer_id, false, false, true from customers where @Count > 0 or exists (select from clusters);
            delete from cluster_models;
            insert into cluster_models (trained_at, orders, categorised_products, model)
            values (@At, @Orders, @Categorised, @model::jsonb);
            delete from clusters;
            insert into clusters (cluster_id, name, description)
            select * from jsonb_to_recordset(@model::jsonb -> 'clusters') as one (id int, name text, description text)
            """;

        var model = JsonSerializer.Serialize(training.Model, JsonSerializerOptions.Web);
        var values = new { training.At, training.Orders, training.Categorised, training.Model.Clusters.Count, model };
        return database.ExecuteAsync(Sql, values, cancellation, timeoutSeconds: 0);
    }

    /// <summary>Assigns customers who have a profile, in the current transaction.</summary>
    /// <returns>Each customer's cluster or null. Empty before the first training.</returns>
    public async Task<Dictionary<string, Cluster?>> AssignAsync(
        NpgsqlConnection connection, string[] ids, CancellationToken cancellation)
    {
        const string Sql = """
            delete from customer_clusters where customer_id = any(@others);
            insert into customer_clusters (customer_id, cluster_id)
            select * from unnest(@members, @clusters)
            except select customer_id, cluster_id from customer_clusters where customer_id = any(@members)
            on conflict (customer_id) do update set cluster_id = excluded.cluster_id
            """;

        if (ids.Length == 0 || await FindTrainingAsync(connection, cancellation) is not { Model: var model })
        {
            return [];
        }

        var buyers = model.Clusters.Count > 0 ? await BuyerReader.ReadAsync(connection, ids, cancellation) : [];
        var assigned = ids.ToDictionary(id => id, id => buyers.TryGetValue(id, out var one) ? model.Assign(one) : null);
        string[] members = [.. buyers.Keys];
        var (clusters, others) = (Array.ConvertAll(members, id => assigned[id]!.Id), ids.Except(members).ToArray());
        await connection.ExecuteAsync(Sql, new { members, clusters, others }, cancellation);
        return assigned;
    }

    /// <summary>Lists the clusters, largest first, with the geometric means of about 1,000 members of each.</summary>
    public Task<List<ClusterResponse>> ListAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select cluster_id, name, description, customers, round(exp(days)::numeric - 1, 2) as typical_recency_days,
                   round(exp(orders)::numeric - 1, 2) as typical_orders, round(exp(spent) - 1) as typical_spent
            from clusters c
            cross join lateral (select count(*) as customers from customer_clusters where cluster_id = c.cluster_id) n
            cross join lateral (
                select avg(ln(1 + greatest(0, recency_days))) as days, avg(ln(1 + orders)) as orders,
                       avg(ln(1 + greatest(0, spent - refunded))) as spent
                from customer_clusters m join profiles using (customer_id)
                where cluster_id = c.cluster_id and hashtext(m.customer_id) % (customers / 1000 + 1) = 0) means
            order by customers desc, cluster_id
            """;

        return database.QueryAsync<ClusterResponse>(Sql, null, cancellation);
    }

    // A refresh reads the model in its own snapshot, so it never takes a training's marks with the model before it.
    private async Task<ClusterTraining?> FindTrainingAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Sql = """
            select trained_at, orders, categorised_products, model::text from cluster_models where trained_at <> @At
            """;

        var known = _known;
        var rows = await connection.QueryAsync<(DateTime At, long Orders, long Categorised, string Json)>(
            Sql, new { At = known?.At ?? DateTimeOffset.UnixEpoch }, cancellation);
        if (rows is not [var row])
        {
            return known;
        }

        var model = JsonSerializer.Deserialize<ClusterModel>(row.Json, JsonSerializerOptions.Web)!;
        return _known = new ClusterTraining(row.At, row.Orders, row.Categorised, model);
    }
}

/// <summary>A model, with the shop's orders and categorised products at the time of its training.</summary>
internal sealed record ClusterTraining(DateTimeOffset At, long Orders, long Categorised, ClusterModel Model);

/// <summary>The shop's customers, those with orders, their orders, and the products that have a category.</summary>
internal sealed record ShopTotals(long Customers, long Buyers, long Orders, long Categorised);
