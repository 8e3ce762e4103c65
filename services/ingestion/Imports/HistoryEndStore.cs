using Ecom.Contracts.Models;
using Ecom.Ingestion.DataHealth;
using Ecom.Ingestion.RawLog;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.Imports;

/// <summary>
/// Decides for all services when a history has ended. An import or a connector's first pull says so itself. History
/// that is sent through the API cannot, so it ends with a pause.
/// </summary>
internal sealed class HistoryEndStore(
    NpgsqlDataSource database,
    OpenHistoryStore history,
    CounterStore counters,
    Outbox outbox,
    IOptions<IngestionOptions> options,
    TimeProvider clock)
{
    /// <summary>A statement that ends the history, and requests models and forecasts for it.</summary>
    public const string FinishAndTrain = $"""
        insert into training_requests (requested_at) values (now())
        on conflict (singleton) do update set requested_at = now();
        {OpenHistoryStore.Finish}
        """;

    /// <summary>Runs <see cref="FinishAndTrain"/>.</summary>
    public Task FinishAndTrainAsync(CancellationToken cancellation) =>
        database.ExecuteAsync(FinishAndTrain, null, cancellation);

    /// <summary>Returns whether an end has yet to be published, and no import is running.</summary>
    public Task<bool> IsEndAwaitedAsync(CancellationToken cancellation) => database.ExecuteScalarAsync<bool>(
        """
        select (exists (select from arriving_history) or exists (select from training_requests))
            and not exists (select from imports where state = 'importing')
        """,
        null,
        cancellation);

    /// <summary>Publishes the request for models if there is one, and then the end if it has come.</summary>
    public async Task PublishAsync(CancellationToken cancellation)
    {
        const string Take = "delete from training_requests returning requested_at";

        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.ExecuteScalarAsync<DateTime?>(Take, null, cancellation) is { } requestedAt)
        {
            var counts = await counters.ReadAsync(cancellation);
            var message = new HistoryImported
            {
                EventId = Guid.CreateVersion7(clock.GetUtcNow()),
                ImportedAt = requestedAt,
                Kinds = [.. counts.Keys.Where(key => key.Name == CounterStore.Accepted).Select(key => key.Label)],
            };
            await outbox.AddAsync(connection, [new(message.EventId, message) { IsBulk = true }], cancellation);
        }

        await history.EndAsync(connection, options.Value.ImportPause, cancellation);
        await connection.CommitAsync(cancellation);
    }
}
