using Ecom.Algorithms.Customers;
using Ecom.Profiling.Predictions;
using Ecom.Profiling.Profiles;
using Ecom.Profiling.Segments;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Refresh;

/// <summary>Computes predictions for customers and stores them in the <c>predictions</c> table.</summary>
internal sealed class CustomerScoreWriter(
    NpgsqlDataSource database,
    ErasedIds erased,
    ProfileCache cache,
    CurrentPurchases purchases,
    CurrentScoring scorings,
    CurrentSegments segments,
    TimeProvider clock)
{
    // Fewer customers than this are scored before a second thread could start.
    private const int ParallelThreshold = 500;

    /// <summary>
    /// Scores customers with the current models and stores the predictions in the current transaction.
    /// </summary>
    /// <returns>The predictions by customer, omitting known fraud and those who object to profiling.</returns>
    public async Task<IReadOnlyDictionary<string, ScoredCustomer>> ScoreAsync(
        NpgsqlConnection connection, IReadOnlyCollection<string> customerIds, CancellationToken cancellation)
    {
        var (purchase, now) = (purchases.Served, clock.GetUtcNow());
        var predictor = new CustomerPredictor(scorings.Repeats, purchase?.Models);
        var isLoading = scorings.Last?.RepeatModel is null;
        var stored = purchase is null || isLoading
            ? await ScoredCustomerStore.FindAsync(connection, customerIds, cancellation)
            : [];

        // After startup the models may not be loaded yet. Retain their earlier predictions, or audiences would lose
        // members.
        var retained = stored.Where(one => one.ModelVersion is not null || isLoading)
            .ToDictionary(one => one.CustomerId);
        var inputs = await PredictionStore.ReadInputsAsync(
            connection, [.. customerIds], scorings.Last?.Margin, now, cancellation);
        var scored = new ScoredCustomer?[inputs.Length];
        Parallel.For(
            0,
            inputs.Length,
            new ParallelOptions { MaxDegreeOfParallelism = inputs.Length < ParallelThreshold ? 1 : -1 },
            at => scored[at] = retained.GetValueOrDefault(inputs[at].CustomerId)
                ?? inputs[at].Predict(predictor, scorings.FirstOrders, purchase?.Version, now)?.Scored);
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
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);

        // Read under the lock. A customer who is not erased by now is deleted after this commit.
        var erasedIds = await erased.FindAsync(connection, ids, cancellation);
        var scored = await ScoreAsync(connection, [.. ids.Where(id => !erasedIds.Contains(id))], cancellation);
        await SegmentDriftStore.MarkAsync(connection, ids, scored, segments.Served, clock.GetUtcNow(), cancellation);
        await cache.WriteAsync([.. scored.Values]);
        await connection.CommitAsync(cancellation);
        return scored.Count;
    }
}
