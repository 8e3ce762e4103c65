using Ecom.Contracts.Models;
using Ecom.Ingestion.DataHealth;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Imports;

/// <summary>Stores the request to train the first models until <see cref="FirstTrainingJob"/> publishes it.</summary>
internal sealed class FirstTrainingStore(
    NpgsqlDataSource database, CounterStore counters, Outbox outbox, TimeProvider clock)
{
    private const string Request = """
        insert into training_requests (requested_at) values (now())
        on conflict (singleton) do update set requested_at = now()
        """;

    /// <summary>Requests models and forecasts for the history that has just been written.</summary>
    public Task RequestAsync(CancellationToken cancellation) => database.ExecuteAsync(Request, null, cancellation);

    /// <summary>Makes the request in the connection's open transaction.</summary>
    public static Task RequestAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync(Request, null, cancellation);

    /// <summary>Returns the time of the open request, unless another import is still running.</summary>
    public Task<DateTime?> FindAsync(CancellationToken cancellation) => database.ExecuteScalarAsync<DateTime?>(
        "select requested_at from training_requests where not exists (select from imports where state = 'importing')",
        null,
        cancellation);

    /// <summary>Publishes a request, unless a newer one has replaced it.</summary>
    public async Task PublishAsync(DateTime requestedAt, CancellationToken cancellation)
    {
        const string Sql = "delete from training_requests where requested_at = @requestedAt";

        var counts = await counters.ReadAsync(cancellation);
        var message = new HistoryImported
        {
            EventId = Guid.CreateVersion7(clock.GetUtcNow()),
            ImportedAt = requestedAt,
            Kinds = [.. counts.Keys.Where(key => key.Name == CounterStore.Accepted).Select(key => key.Label)],
        };
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.ExecuteAsync(Sql, new { requestedAt }, cancellation) == 1)
        {
            await outbox.AddAsync(connection, [new(message.EventId, message) { IsBulk = true }], cancellation);
            await connection.CommitAsync(cancellation);
        }
    }
}
