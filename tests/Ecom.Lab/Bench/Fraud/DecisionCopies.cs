using System.Globalization;
using Ecom.Lab.Bench.Faults;
using Npgsql;

namespace Ecom.Lab.Bench.Fraud;

/// <summary>Multiplies the stored decisions by copying their rows.</summary>
internal static class DecisionCopies
{
    private const int BatchSize = 50;

    // The column names of a decision, and the expression for each column in a copy.
    private const string Columns = """
        select string_agg(column_name, ', ' order by ordinal_position),
            string_agg(case column_name
                when 'payment_id' then 'payment_id || ''-'' || copy'
                when 'attempted_at' then 'attempted_at - copy * interval ''12 hours'''
                when 'decided_at' then 'decided_at - copy * interval ''12 hours'''
                when 'matured' then 'true'
                else column_name end, ', ' order by ordinal_position)
        from information_schema.columns
        where table_schema = 'fraud' and table_name = 'decisions'
        """;

    // A label for every decision.
    private const string Labels = """
        insert into fraud.labels (label_id, payment_id, fraud, source, known_at, received_at, counted)
        select gen_random_uuid(), payment_id, disputed, case when disputed then 'dispute' else 'maturity' end,
            attempted_at + interval '30 days', attempted_at + interval '30 days', true
        from (select *, hashtext(payment_id) % 100 = 0 as disputed from fraud.decisions) as decided;
        """;

    // Each copy is half a day older than the one before. One payment of a hundred was disputed, the others matured.
    public static async Task<long> MultiplyAsync(
        TrialSystem trial, int decided, int payments, Action<string> report, CancellationToken cancellation)
    {
        await using var connection = await trial.OpenDatabaseAsync(cancellation);
        string names, values;
        await using (var columns = new NpgsqlCommand(Columns, connection))
        await using (var row = await columns.ExecuteReaderAsync(cancellation))
        {
            await row.ReadAsync(cancellation);
            (names, values) = (row.GetString(0), row.GetString(1));
        }

        await RunAsync("create table fraud.bench_decided as select * from fraud.decisions");
        var copies = (payments + decided - 1) / decided;
        for (var first = 1; first < copies; first += BatchSize)
        {
            var last = Math.Min(first + BatchSize, copies) - 1;
            await RunAsync(string.Create(
                CultureInfo.InvariantCulture,
                $"insert into fraud.decisions ({names}) select {values} "
                    + $"from fraud.bench_decided cross join generate_series({first}, {last}) as copy"));
            report($"{(long)(last + 1) * decided:N0} decisions are stored");
        }

        await RunAsync(Labels);
        await RunAsync("vacuum analyze fraud.decisions, fraud.labels");
        return (long)copies * decided;

        async Task RunAsync(string sql)
        {
            await using var command = new NpgsqlCommand(sql, connection) { CommandTimeout = 0 };
            await command.ExecuteNonQueryAsync(cancellation);
        }
    }
}
