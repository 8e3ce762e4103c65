using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Counters;

/// <summary>Holds the shop's fields and counters on each replica. It is refreshed with the rules.</summary>
internal sealed class CounterCache(NpgsqlDataSource database)
{
    private volatile CounterSet _current = CounterSet.Empty;

    public CounterSet Current => _current;

    public async Task RefreshAsync(CancellationToken cancellation)
    {
        // An unchanged set is kept, because the names of its vectors are cached by identity.
        var read = await ReadAsync(cancellation);
        var isSame = read.IsChanging == _current.IsChanging
            && read.Fields.SequenceEqual(_current.Fields) && read.Counters.SequenceEqual(_current.Counters);
        _current = isSame ? _current : read;
    }

    /// <summary>Reads the stored definitions, which can be newer than <see cref="Current"/>.</summary>
    public async Task<CounterSet> ReadAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await ReadAsync(connection, cancellation);
    }

    public static async Task<CounterSet> ReadAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Fields = "select name, type, description from payment_fields order by name";
        const string Counters = """
            select counter_id as id, name, aggregate, of_field as "of", per_field as per, time_window as "window", state
            from counters
            order by name
            """;

        return new CounterSet(
            await connection.QueryAsync<PaymentField>(Fields, null, cancellation),
            await connection.QueryAsync<Counter>(Counters, null, cancellation));
    }
}
