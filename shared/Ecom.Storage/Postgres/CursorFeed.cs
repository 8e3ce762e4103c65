namespace Ecom.Storage.Postgres;

/// <summary>
/// Rows that readers follow with a stored cursor. Register one for each such feed, so that new rows sort after every
/// cursor even if the database has lost its latest rows in a failover or a restore.
/// </summary>
/// <param name="AdvanceSql">
/// PL/pgSQL that makes new rows continue from at least <c>min_position</c>. If <c>is_first_start</c> is true, an unused
/// feed can stay as it is.
/// </param>
public sealed record CursorFeed(string AdvanceSql)
{
    /// <summary>Creates the feed of an identity column of the type bigint.</summary>
    public static CursorFeed FromColumn(string table, string column = "position") =>
        Create($"pg_get_serial_sequence('{table}', '{column}')");

    /// <summary>Creates the feed of a sequence.</summary>
    public static CursorFeed FromSequence(string name) => Create($"'{name}'");

    private static CursorFeed Create(string sequence) => new($"""
        perform setval({sequence}, greatest(used, min_position))
        from pg_sequence_last_value({sequence}) as used
        where used is not null or not is_first_start;
        """);
}
