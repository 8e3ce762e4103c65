using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Ecom.Storage.Restores;

namespace Ecom.Profiling.Segments;

/// <summary>Publishes every customer's segment after a restore, because a change may have been in RabbitMQ.</summary>
internal sealed class SegmentRestoreWriter(Outbox outbox) : IRestoreStep
{
    public async Task RecoverAsync(Restore restore, CancellationToken cancellation)
    {
        const string Sql = """
            select customer_id, segment, segment_version from customer_segments
            where customer_id > @after order by customer_id limit 10000
            """;

        var after = "";
        while (await restore.Connection.QueryAsync<(string Id, string Segment, int Version)>(
            Sql, new { after }, cancellation) is [.., var last] page)
        {
            var messages = SegmentMessages.Create(page, restore.BackupAt);
            await outbox.AddAsync(
                restore.Connection, [.. messages.Select(one => new OutboxMessage(Guid.NewGuid(), one))], cancellation);
            after = last.Id;
        }
    }
}
