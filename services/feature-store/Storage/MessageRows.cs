using System.Runtime.CompilerServices;
using Ecom.Features;
using Npgsql;

namespace Ecom.FeatureStore.Storage;

/// <summary>Puts rows of events together to the messages that they came in.</summary>
internal static class MessageRows
{
    /// <summary>Runs a command whose rows are ordered by message, and disposes of it.</summary>
    public static async IAsyncEnumerable<RecordedMessage> GroupAsync(
        NpgsqlCommand made, [EnumeratorCancellation] CancellationToken cancellation)
    {
        await using var command = made;
        command.CommandTimeout = 0;
        await using var row = await command.ExecuteReaderAsync(cancellation);
        Guid? messageId = null;
        var events = new List<ShopEvent>();
        while (await row.ReadAsync(cancellation))
        {
            var next = EventRow.MessageId(row);
            if (messageId is { } finished && finished != next)
            {
                yield return new RecordedMessage(finished, events);
                events = [];
            }

            messageId = next;
            events.Add(EventRow.Read(row));
        }

        if (messageId is { } last)
        {
            yield return new RecordedMessage(last, events);
        }
    }
}
