using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Features.Payments;
using Ecom.ServiceDefaults.Storage;
using Npgsql;
using Message = System.Collections.Generic.KeyValuePair<
    System.Guid, System.Collections.Generic.IReadOnlyList<Ecom.Features.ShopEvent>>;

namespace Ecom.Fraud.Storage;

/// <summary>
/// What was counted in Redis during the last minutes, to be counted again if Redis loses it: table
/// <c>recent_changes</c>.
/// </summary>
/// <remarks>The bus brings most of it, and decisions don't tell when they were counted.</remarks>
internal sealed class RecentChanges(NpgsqlDataSource database, FeatureWriter writer)
{
    // One or two positions are drawn a second, none while Redis is away: what a crash or a fail-over costs is less.
    private const int Kept = 300;
    private const int DeltasAtOnce = 500;

    private static readonly JsonSerializerOptions _json =
        new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    /// <summary>
    /// Adds to a batch: notes what is counted. Redis must have it when the batch, or its transaction, is committed.
    /// </summary>
    /// <param name="batch">Where to.</param>
    /// <param name="messages">Ids that count once, with their events.</param>
    /// <param name="areOutcomes">Whether they are outcomes of payments, which have definitions of their own.</param>
    public static void Note(NpgsqlBatch batch, IReadOnlyList<Message> messages, bool areOutcomes = false)
    {
        const string Sql = "insert into recent_changes (outcomes, messages) values ($1, $2)";

        if (messages.Any(message => message.Value.Count > 0))
        {
            // Only a transaction with an id is known to run: it must have one before it takes its position.
            batch.Add("select pg_current_xact_id()");
            batch.Add(
                Sql,
                new NpgsqlParameter<bool> { TypedValue = areOutcomes },
                new NpgsqlParameter<byte[]> { TypedValue = JsonSerializer.SerializeToUtf8Bytes(messages, _json) });
        }
    }

    /// <summary>Counts in one generation, again, what was counted from a position on.</summary>
    /// <returns>How many messages; null if not all of them are known any more.</returns>
    public async Task<long?> RepeatAsync(RedisFeatureStore store, long from, CancellationToken cancellation)
    {
        const string IsKnown = "select @from >= last_value - @Kept from positions";
        const string Sql = "select outcomes, messages from recent_changes where position >= $1";

        // With erasures kept away: one before has deleted what is read here, one after takes out what was put in.
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await Locks.ShareErasureAsync(connection, cancellation);
        if (!await connection.ExecuteScalarAsync<bool>(IsKnown, new { from, Kept }, cancellation))
        {
            return null;
        }

        await using var command = new NpgsqlCommand(Sql, connection)
        {
            Parameters = { new NpgsqlParameter<long> { TypedValue = from } },
        };
        await using var row = await command.ExecuteReaderAsync(cancellation);
        var (done, deltas) = (0L, new List<EntityDelta>());
        while (await row.ReadAsync(cancellation))
        {
            var messages = JsonSerializer.Deserialize<Message[]>(row.GetFieldValue<byte[]>(1), _json)!;
            var set = row.GetBoolean(0) ? FraudFeatures.Outcomes : writer.Set;

            // Folded row by row: a message that was tried twice is in two of them.
            deltas.AddRange(set.Fold(messages));
            done += messages.Length;
            if (deltas.Count >= DeltasAtOnce)
            {
                await store.ApplyAsync(deltas, cancellation);
                deltas.Clear();
            }
        }

        await store.ApplyAsync(deltas, cancellation);
        return done;
    }

    /// <summary>Forgets what Redis has surely on disk by now.</summary>
    public Task PruneAsync(CancellationToken cancellation) => database.ExecuteAsync(
        "delete from recent_changes where position < (select last_value - @Kept from positions)",
        new { Kept },
        cancellation);
}
