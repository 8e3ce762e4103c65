using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>
/// Sends several statements in one round trip. Without an open transaction they run in an implicit one.
/// </summary>
public static class PostgresBatch
{
    /// <summary>Adds a statement.</summary>
    /// <param name="batch">The batch to add the statement to.</param>
    /// <param name="sql">The statement, with parameters <c>$1</c>, <c>$2</c> and so on.</param>
    /// <param name="parameters">The typed parameters in order.</param>
    public static void Add(this NpgsqlBatch batch, string sql, params ReadOnlySpan<NpgsqlParameter> parameters)
    {
        var command = new NpgsqlBatchCommand(sql);
        foreach (var parameter in parameters)
        {
            command.Parameters.Add(parameter);
        }

        batch.BatchCommands.Add(command);
    }
}
