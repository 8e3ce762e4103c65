using System.Data;
using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Threading.Channels;
using Ecom.Storage.Postgres;
using MassTransit.Serialization;
using Npgsql;
using NpgsqlTypes;

namespace Ecom.Messaging;

/// <summary>Stores messages in the table <c>outbox</c>, one row per bus message, until they are published.</summary>
public sealed class Outbox(NpgsqlDataSource database)
{
    /// <summary>
    /// Added to the positions of bulk messages. The primary key then sorts them after all live ones.
    /// </summary>
    internal const string BulkOffset = "1000000000000000000";

    // MassTransit's own options indent, which would make a third of every message white space.
    private static readonly JsonSerializerOptions _json =
        new(SystemTextJsonMessageSerializer.Options) { WriteIndented = false };

    private static readonly JsonSerializerOptions _withoutNulls =
        new(_json) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    private readonly Channel<bool> _signal = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    private long _bulkRelayedAt;

    /// <summary>
    /// Adds messages in the connection's open transaction, skipping ids that are already in the outbox. They are
    /// published when the connection is closed, or otherwise within a second of the commit.
    /// </summary>
    public async Task AddAsync(
        NpgsqlConnection connection, IReadOnlyCollection<OutboxMessage> messages, CancellationToken cancellation)
    {
        if (messages.Count == 0)
        {
            return;
        }

        // Npgsql has no commit event, but it has one for the close that follows.
        connection.StateChange -= WakeWhenClosed;
        connection.StateChange += WakeWhenClosed;
        await using var batch = new NpgsqlBatch(connection);
        Add(batch, messages);
        await batch.ExecuteNonQueryAsync(cancellation);
    }

    /// <summary>Adds a message that reports no change of this service's tables.</summary>
    public async Task AddAsync(OutboxMessage message, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await AddAsync(connection, [message], cancellation);
    }

    /// <summary>Adds the insert of messages to a batch. Call <see cref="WakeRelay"/> after the commit.</summary>
    /// <param name="batch">The batch to add the command to.</param>
    /// <param name="messages">The messages, at least one.</param>
    public static void Add(NpgsqlBatch batch, IReadOnlyCollection<OutboxMessage> messages)
    {
        const string Sql = $"""
            insert into outbox (position, message_id, message_type, body, trace_parent) overriding system value
            select nextval('outbox_position_seq') + case when is_bulk then {BulkOffset} else 0 end,
                id, type, body, trace
            from unnest($1, $2, $3, $4, $5) as sent (id, type, body, trace, is_bulk)
            on conflict (message_id) do nothing
            """;

        // Bodies are sent as bytes, because text would be decoded and encoded again.
        batch.Add(
            Sql,
            new NpgsqlParameter<Guid[]> { TypedValue = [.. messages.Select(m => m.MessageId)] },
            new NpgsqlParameter<string[]> { TypedValue = [.. messages.Select(m => TypeName(m.Type))] },
            new NpgsqlParameter
            {
                Value = messages.Select(m => m.Json).ToArray(),
                NpgsqlDbType = NpgsqlDbType.Array | NpgsqlDbType.Text,
            },
            new NpgsqlParameter<string?[]> { TypedValue = [.. messages.Select(m => m.TraceParent)] },
            new NpgsqlParameter<bool[]> { TypedValue = [.. messages.Select(m => m.IsBulk)] });
    }

    /// <summary>Triggers this process's relay to poll for rows now.</summary>
    public void WakeRelay() => _signal.Writer.TryWrite(true);

    /// <summary>Waits until rows may have been added since the last wait ended.</summary>
    internal async Task WaitForRowsAsync(CancellationToken cancellation) =>
        await _signal.Reader.ReadAsync(cancellation);

    /// <summary>Notes that the relay has published bulk messages.</summary>
    internal void NoteBulkRelayed() => Volatile.Write(ref _bulkRelayedAt, Stopwatch.GetTimestamp());

    /// <summary>Returns the number of pending rows and the age of the oldest.</summary>
    public async Task<OutboxBacklog> ReadBacklogAsync(CancellationToken cancellation)
    {
        const string Sql = $"""
            select count(*), coalesce(extract(epoch from now() - min(created_at)), 0)::float8,
                coalesce(extract(epoch from now() - min(created_at) filter (where position < {BulkOffset})), 0)::float8
            from outbox
            """;

        var (rows, oldest, oldestLive) =
            await database.QuerySingleAsync<(long, double, double)>(Sql, null, cancellation);
        var sinceBulk = Stopwatch.GetElapsedTime(Volatile.Read(ref _bulkRelayedAt)).TotalSeconds;
        return new OutboxBacklog
        {
            Rows = rows,
            OldestSeconds = oldest,
            OverdueSeconds = Math.Max(oldestLive, Math.Min(oldest, sinceBulk)),
        };
    }

    /// <summary>Serializes a message, or part of one, as the UTF-8 JSON that is sent on the bus.</summary>
    public static byte[] Serialize(object message) =>
        JsonSerializer.SerializeToUtf8Bytes(message, message.GetType(), _json);

    /// <summary>Serializes a message like <see cref="Serialize"/>, but leaves out the fields that are null.</summary>
    public static byte[] SerializeWithoutNulls(object message) =>
        JsonSerializer.SerializeToUtf8Bytes(message, message.GetType(), _withoutNulls);

    /// <summary>Reads what <see cref="Serialize"/> wrote.</summary>
    public static T Deserialize<T>(string json) => JsonSerializer.Deserialize<T>(json, _json)
        ?? throw new ArgumentException("There is no message in it.", nameof(json));

    /// <summary>Deserializes a message whose type is known only at run time.</summary>
    public static object Deserialize(byte[] json, Type type) => JsonSerializer.Deserialize(json, type, _json)
        ?? throw new ArgumentException("There is no message in it.", nameof(json));

    private void WakeWhenClosed(object? connection, StateChangeEventArgs change)
    {
        if (change.CurrentState == ConnectionState.Closed)
        {
            WakeRelay();
        }
    }

    private static string TypeName(Type type) => $"{type.FullName}, {type.Assembly.GetName().Name}";
}

/// <summary>The size and age of the outbox backlog.</summary>
public sealed record OutboxBacklog
{
    /// <summary>Messages not yet published.</summary>
    public required long Rows { get; init; }

    /// <summary>The age of the oldest message in seconds, or 0 if the outbox is empty.</summary>
    public required double OldestSeconds { get; init; }

    /// <summary>Like <see cref="OldestSeconds"/>, but bulk messages count only while none is published.</summary>
    public required double OverdueSeconds { get; init; }
}
