namespace Ecom.Cli.Backup;

/// <summary>Reads the two facts about the event log that a manifest states, from a database of any release.</summary>
internal static class EventLogSummary
{
    public static Task<long> CountAsync(DatabaseSession database) =>
        database.ReadAsync<long>("select count(*) from ingestion.events");

    public static Task<string?> ReadPositionAsync(DatabaseSession database) => database.ReadAsync<string>("""
        select transaction_id::text || '-' || position
        from ingestion.events order by events.transaction_id desc, events.position desc limit 1
        """);
}
