using System.Text.Json;
using Ecom.Contracts.Models;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Training.Storage;

/// <summary>Measurements of models in service, within a transaction: table <c>outcomes</c>.</summary>
internal static class OutcomeTable
{
    private const int PastDays = 30;

    public static Task AddAsync(
        NpgsqlConnection connection, ModelOutcomesMeasured outcomes, CancellationToken cancellation)
    {
        const string Sql = """
            insert into outcomes (model, version, from_at, to_at, sample_size, metrics)
            values (@Model, @Version, @From, @To, @SampleSize, @Metrics::jsonb)
            on conflict (model, version, from_at, to_at) do update
            set sample_size = excluded.sample_size, metrics = excluded.metrics
            """;

        return connection.ExecuteAsync(
            Sql,
            new
            {
                outcomes.Model,
                outcomes.Version,
                outcomes.From,
                outcomes.To,
                outcomes.SampleSize,
                Metrics = JsonSerializer.Serialize(outcomes.Metrics, JsonSerializerOptions.Web),
            },
            cancellation);
    }

    // Mean of each metric over the measurements of a model, any version, that ended in the days before a time;
    // weighted by sample size.
    public static async Task<IReadOnlyDictionary<string, double>> ReadPastAsync(
        NpgsqlConnection connection, string model, DateTimeOffset before, CancellationToken cancellation)
    {
        const string Sql = """
            select metric.key as name, sum(metric.value::float8 * sample_size) / sum(sample_size) as mean
            from outcomes
            cross join lateral jsonb_each_text(metrics) as metric
            where model = @model and sample_size > 0 and to_at <= @before and to_at > @since
            group by metric.key
            """;

        var rows = await connection.QueryAsync<(string Name, double Mean)>(
            Sql, new { model, before, since = before - TimeSpan.FromDays(PastDays) }, cancellation);
        return rows.ToDictionary(row => row.Name, row => row.Mean);
    }
}
