using System.Text.Json;
using Ecom.Ingestion.Events;
using Ecom.Ingestion.Retention;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Migrations;

/// <summary>Replaces plain message ids with their hashes, a few pages at a time.</summary>
internal sealed class MessageKeyConversion(NpgsqlDataSource database, EventKeyStore keys) : IConversion
{
    public const string Name = "message-keys";

    private const int PagesPerBatch = 64;

    public async Task ConvertAsync(CancellationToken cancellation)
    {
        foreach (var table in RetentionStore.MessageKeys)
        {
            await HashAsync(table, cancellation);
        }
    }

    private async Task HashAsync(string table, CancellationToken cancellation)
    {
        const string Size = "select pg_relation_size(@table::regclass) / current_setting('block_size')::bigint";
        var read = $"""
            select distinct message_id from {table}
            where ctid >= format('(%s,0)', @page::bigint)::tid and ctid < format('(%s,0)', @end::bigint)::tid
                and (length(message_id) <> 33 or message_id !~ '^#[0-9a-f]+$')
            """;
        var replace = $"""
            with plain as (
                delete from {table}
                where ctid >= format('(%s,0)', @page::bigint)::tid and ctid < format('(%s,0)', @end::bigint)::tid
                    and (select @hashes::jsonb) ->> message_id is not null
                returning client, (select @hashes::jsonb) ->> message_id, event_id, original_id)
            insert into message_keys (client, message_id, event_id, original_id)
            select * from plain on conflict do nothing
            """;

        var pages = await database.ExecuteScalarAsync<long>(Size, new { table }, cancellation);
        for (var page = 0L; page < pages; page += PagesPerBatch)
        {
            var end = page + PagesPerBatch;
            if (await database.QueryAsync<string>(read, new { page, end }, cancellation) is [_, ..] ids)
            {
                var hashes = JsonSerializer.Serialize(ids.ToDictionary(id => id, keys.Hash));
                await database.ExecuteAsync(replace, new { page, end, hashes }, cancellation);
            }
        }
    }
}
