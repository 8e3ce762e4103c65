using Npgsql;

namespace Ecom.FeatureStore.Events;

/// <summary>Writes events into <c>shop_events</c>, in the connection's open transaction.</summary>
internal static class EventInsertQuery
{
    private static readonly string _insert = $"""
        insert into shop_events ({EventRow.Columns})
        select * from unnest({string.Join(", ", Enumerable.Range(1, EventRow.Stored.Length + 1).Select(i => $"${i}"))})
        on conflict do nothing
        returning id, line
        """;

    private static readonly string _copy = $"copy shop_events ({EventRow.Columns}) from stdin (format binary)";

    /// <summary>Inserts a few events, skipping those that already exist.</summary>
    /// <returns>The messages, with those of their events that are new.</returns>
    public static async Task<IReadOnlyList<RecordedMessage>> RunAsync(
        NpgsqlConnection connection, IReadOnlyList<RecordedMessage> messages, CancellationToken cancellation)
    {
        var events = messages.SelectMany(message => message.Events).ToArray();
        if (events.Length == 0)
        {
            return messages;
        }

        await using var command = new NpgsqlCommand(_insert, connection);
        command.Parameters.Add(new NpgsqlParameter<Guid[]>
        {
            TypedValue = [.. messages.SelectMany(message => message.Events.Select(_ => message.MessageId))],
        });
        foreach (var column in EventRow.Stored)
        {
            command.Parameters.Add(column.ToArray(events));
        }

        var written = new HashSet<(Guid Id, int Line)>();
        await using var row = await command.ExecuteReaderAsync(cancellation);
        while (await row.ReadAsync(cancellation))
        {
            written.Add((row.GetGuid(0), row.GetInt32(1)));
        }

        return written.Count == events.Length
            ? messages
            : [.. messages.Select(m => m with { Events = [.. m.Events.Where(e => written.Remove((e.Id, e.Line)))] })];
    }

    /// <summary>
    /// Bulk-copies events at half the cost. It fails entirely if one already exists under another message's id.
    /// </summary>
    public static async Task CopyAsync(
        NpgsqlConnection connection, IReadOnlyList<RecordedMessage> messages, CancellationToken cancellation)
    {
        await using var import = await connection.BeginBinaryImportAsync(_copy, cancellation);
        foreach (var message in messages)
        {
            foreach (var shopEvent in message.Events)
            {
                await import.StartRowAsync(cancellation);
                await import.WriteAsync(message.MessageId, cancellation);
                foreach (var column in EventRow.Stored)
                {
                    await column.CopyAsync(import, shopEvent, cancellation);
                }
            }
        }

        await import.CompleteAsync(cancellation);
    }
}
