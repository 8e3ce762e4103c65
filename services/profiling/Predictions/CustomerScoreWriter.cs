using Ecom.Algorithms.Customers;
using Ecom.Profiling.Profiles;
using Ecom.Storage.Erasure;
using Npgsql;

namespace Ecom.Profiling.Predictions;

/// <summary>Computes predictions for customers and stores them in the <c>predictions</c> table.</summary>
internal sealed class CustomerScoreWriter(
    NpgsqlDataSource database,
    ErasedIds erased,
    ProfileCache cache,
    CurrentPurchases purchases,
    CurrentLifetimes lifetimes,
    TimeProvider clock)
{
    private const int Quarter = 90;
    private const int Year = 365;
    private const long Day = 86_400_000;

    // Fewer customers than this are scored before a second thread could start.
    private const int ParallelThreshold = 500;

    /// <summary>
    /// Scores customers with the current models and stores the predictions in the current transaction.
    /// </summary>
    /// <returns>The predictions by customer, omitting those who have no orders or object to profiling.</returns>
    public async Task<IReadOnlyDictionary<string, ScoredCustomer>> ScoreAsync(
        NpgsqlConnection connection, IReadOnlyCollection<string> customerIds, CancellationToken cancellation)
    {
        var (purchase, lifetime, now) = (purchases.Served, lifetimes.Models, clock.GetUtcNow());
        var stored = purchase is null ? await ScoredCustomerStore.FindAsync(connection, customerIds, cancellation) : [];
        if (purchase is null && lifetime is null && stored.Count == 0)
        {
            return new Dictionary<string, ScoredCustomer>();
        }

        // After startup the models may not be loaded yet. Retain their earlier predictions, or audiences would lose
        // members.
        var retained = stored.Where(one => one.ModelVersion is not null || lifetimes.Last is null)
            .ToDictionary(one => one.CustomerId);
        var since = PredictionStore.GetVisitCutoff(now);
        var pasts = (await CustomerActivityReader.ReadAsync(connection, customerIds, since, cancellation)).ToArray();
        var scored = new ScoredCustomer?[pasts.Length];
        Parallel.For(
            0,
            pasts.Length,
            new ParallelOptions { MaxDegreeOfParallelism = pasts.Length < ParallelThreshold ? 1 : -1 },
            at => scored[at] = retained.GetValueOrDefault(pasts[at].Key)
                ?? Score(pasts[at].Key, pasts[at].Value, purchase, lifetime, now));
        var found = scored.OfType<ScoredCustomer>().ToDictionary(one => one.CustomerId);
        await ScoredCustomerStore.SaveAsync(connection, found.Values, cancellation);
        var removed = customerIds.Where(id => !found.ContainsKey(id)).ToArray();
        if (removed.Length > 0)
        {
            await cache.DeletePredictionsAsync(
                await ScoredCustomerStore.DeleteAsync(connection, removed, cancellation));
        }

        return found;
    }

    /// <summary>
    /// Scores the next page of customers by id, and writes the predictions to the database and the cache.
    /// </summary>
    /// <returns>
    /// The last customer id and the number of customers scored, or null if there are no more customers.
    /// </returns>
    public async Task<(string Last, int Predicted)?> ScoreNextAsync(
        string after, int count, CancellationToken cancellation)
    {
        string[] ids;
        await using (var connection = await database.OpenConnectionAsync(cancellation))
        {
            ids = await PredictionStore.ReadCustomersAsync(connection, after, count, cancellation);
        }

        if (ids.Length == 0)
        {
            return null;
        }

        // Two halves run concurrently, because the database uses one core per query.
        var predicted = await Task.WhenAll(
            ids.Chunk((ids.Length + 1) / 2).Select(half => ScorePageAsync(half, cancellation)));
        return (ids[^1], predicted.Sum());
    }

    private async Task<int> ScorePageAsync(string[] ids, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await using (var batch = new NpgsqlBatch(connection))
        {
            ErasureLock.Share(batch);
            await batch.ExecuteNonQueryAsync(cancellation);
        }

        // Read under the lock. A customer who is not erased by now is deleted after this commit.
        var erasedIds = await erased.FindAsync(connection, ids, cancellation);
        var scored = await ScoreAsync(connection, [.. ids.Where(id => !erasedIds.Contains(id))], cancellation);
        await cache.WriteAsync([.. scored.Values]);
        await transaction.CommitAsync(cancellation);
        return scored.Count;
    }

    private static ScoredCustomer? Score(
        string customerId,
        CustomerActivity past,
        ServedPurchases? purchase,
        LifetimeModels? lifetime,
        DateTimeOffset now)
    {
        var (nowMs, orders) = (now.ToUnixTimeMilliseconds(), past.Orders);
        var (soon, year) = (purchase?.Models.Estimate(past, nowMs), lifetime?.Predict(orders, nowMs));
        if (soon is null && year is null)
        {
            return null;
        }

        // Average over the customer's actual age, because a recent customer has not had a full year to spend.
        var days = Math.Clamp((nowMs - orders[0].AtMs) / (double)Day, Quarter, Year);
        var spent = orders.Where(order => order.AtMs < nowMs && nowMs - order.AtMs <= Year * Day)
            .Sum(order => order.Value) * Quarter / days;
        return new ScoredCustomer
        {
            CustomerId = customerId,
            ModelVersion = soon is null ? null : purchase!.Version,
            BuysWithin30Days = (float?)soon?.Soon,
            BuysWithin90Days = (float?)soon?.Later,
            ExpectedSpend = (long?)soon?.MeanSpend,
            AtRisk = soon is { } estimate ? (long)Math.Round(spent * (1 - estimate.Later)) : null,
            ExpectedOrders = (float?)year?.Orders,
            LifetimeValue = (long?)year?.Value,
            Active = (float?)year?.Active,
            MadeAt = now,
        };
    }
}
