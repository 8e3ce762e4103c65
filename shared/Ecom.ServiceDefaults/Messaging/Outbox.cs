using System.Data;
using System.Text.Json;
using System.Threading.Channels;
using Ecom.ServiceDefaults.Storage;
using MassTransit.Serialization;
using Npgsql;
using NpgsqlTypes;

namespace Ecom.ServiceDefaults.Messaging;

/// <summary>Messages that wait in the database to be published: table <c>outbox</c>, one row per bus message.</summary>
public sealed class Outbox(NpgsqlDataSource database)
{
    // MassTransit's own options indent: a third of every message would be spaces.
    private static readonly JsonSerializerOptions _json =
        new(SystemTextJsonMessageSerializer.Options) { WriteIndented = false };

    private readonly Channel<bool> _news = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    /// <summary>
    /// Adds messages in the connection's open transaction; a message id that waits already is left as it is.
    /// They leave when the connection is closed, or else within a second of the commit.
    /// </summary>
    public async Task AddAsync(
        NpgsqlConnection connection, IReadOnlyCollection<OutboxMessage> messages, CancellationToken cancellation)
    {
        if (messages.Count == 0)
        {
            return;
        }

        // Npgsql has no event for a commit, but one for the closing that follows it.
        connection.StateChange -= WakeWhenClosed;
        connection.StateChange += WakeWhenClosed;
        await using var batch = new NpgsqlBatch(connection);
        Add(batch, messages);
        await batch.ExecuteNonQueryAsync(cancellation);
    }

    /// <summary>Adds messages by a batch. Call <see cref="WakeRelay"/> once it is committed.</summary>
    /// <param name="batch">Where to.</param>
    /// <param name="messages">At least one.</param>
    public static void Add(NpgsqlBatch batch, IReadOnlyCollection<OutboxMessage> messages)
    {
        const string Sql = """
            insert into outbox (message_id, message_type, body, trace_parent)
            select * from unnest($1, $2, $3, $4)
            on conflict (message_id) do nothing
            """;

        // Bodies go over as the bytes that they are: text would be decoded and encoded again on the way.
        batch.Add(
            Sql,
            new NpgsqlParameter<Guid[]> { TypedValue = [.. messages.Select(m => m.MessageId)] },
            new NpgsqlParameter<string[]> { TypedValue = [.. messages.Select(m => TypeName(m.Type))] },
            new NpgsqlParameter
            {
                Value = messages.Select(m => m.Json).ToArray(),
                NpgsqlDbType = NpgsqlDbType.Array | NpgsqlDbType.Text,
            },
            new NpgsqlParameter<string?[]> { TypedValue = [.. messages.Select(m => m.TraceParent)] });
    }

    /// <summary>Lets the relay of this process look for rows now.</summary>
    public void WakeRelay() => _news.Writer.TryWrite(true);

    /// <summary>Waits until there may be rows that were not there when the last wait ended.</summary>
    internal async Task WaitForRowsAsync(CancellationToken cancellation) => await _news.Reader.ReadAsync(cancellation);

    /// <summary>Rows that wait, and the age of the oldest.</summary>
    public async Task<OutboxBacklog> ReadBacklogAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select count(*) as rows, coalesce(extract(epoch from now() - min(created_at)), 0)::float8 as oldest_seconds
            from outbox
            """;

        return await database.QuerySingleAsync<OutboxBacklog>(Sql, null, cancellation);
    }

    /// <summary>A message, or a part of one, as the UTF-8 JSON that goes over the bus.</summary>
    public static byte[] Serialize(object message) =>
        JsonSerializer.SerializeToUtf8Bytes(message, message.GetType(), _json);

    /// <summary>Reads what <see cref="Serialize"/> wrote.</summary>
    public static T Deserialize<T>(string json) => JsonSerializer.Deserialize<T>(json, _json)
        ?? throw new ArgumentException("There is no message in it.", nameof(json));

    /// <summary>The same for a type that is known only at run time.</summary>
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

/// <summary>What waits in the outbox.</summary>
public sealed record OutboxBacklog
{
    /// <summary>Messages not yet published.</summary>
    public required long Rows { get; init; }

    /// <summary>Age of the oldest in seconds; 0 when none waits.</summary>
    public required double OldestSeconds { get; init; }
}
