using Ecom.Contracts.Recommendations;
using Ecom.Messaging;
using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Rollouts;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Recommendation.Outcomes;

/// <summary>
/// Publishes served responses and counts them in the tables <c>answer_hours</c> and <c>shown_products</c>, with one
/// transaction per batch.
/// </summary>
internal sealed class ResponseStore(
    NpgsqlDataSource database,
    Outbox outbox,
    ExposureStore exposures,
    RolloutVisitorStore rolloutVisitors,
    SampleStore samples,
    IOptions<RecommendationOptions> options)
{
    // The maximum that the message contract allows.
    private const int MaxPerMessage = 100;

    // A response that takes longer inside the service counts as slow.
    private static readonly TimeSpan _slowResponseThreshold = TimeSpan.FromMilliseconds(50);

    // The products that this process has already recorded for the day. It is cleared when the next day begins.
    private readonly HashSet<(Slice Slice, string Product)> _recorded = [];
    private DateOnly _recordedDay;

    /// <summary>Publishes and counts a batch exactly once, even if it is retried. Calls must not overlap.</summary>
    public async Task PublishAsync(Guid batch, IReadOnlyList<ServedResponse> responses, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        var shown = await WriteAsync(connection, batch, responses, cancellation);
        await connection.CommitAsync(cancellation);
        _recorded.UnionWith(shown);
    }

    /// <summary>Splits responses into messages of the maximum size.</summary>
    internal static IEnumerable<RecommendationsServed> ToMessages(IEnumerable<ServedResponse> responses) => responses
        .Select(response => response.Message)
        .Chunk(MaxPerMessage)
        .Select(some => new RecommendationsServed { Answers = some });

    // Returns the products that were shown for the first time today.
    private async Task<(Slice Slice, string Product)[]> WriteAsync(
        NpgsqlConnection connection,
        Guid batch,
        IReadOnlyList<ServedResponse> responses,
        CancellationToken cancellation)
    {
        if (!await new InboxEntry("served answers", batch).TryRecordAsync(connection, cancellation))
        {
            return [];
        }

        await ErasureLock.ShareAsync(connection, cancellation);
        if (options.Value.PublishResponses)
        {
            var messages = ToMessages(responses).Select(message => new OutboxMessage(Guid.CreateVersion7(), message));
            await outbox.AddAsync(connection, [.. messages], cancellation);
        }

        await CountAsync(connection, responses, cancellation);
        var shown = NewlyShown(responses);
        await RecordShownAsync(connection, shown, cancellation);
        await exposures.AddAsync(connection, responses, cancellation);
        await rolloutVisitors.AddAsync(connection, responses, cancellation);
        await samples.AddAsync(connection, responses, cancellation);
        return shown;
    }

    private static async Task CountAsync(
        NpgsqlConnection connection, IReadOnlyList<ServedResponse> responses, CancellationToken cancellation)
    {
        // Rows are always written in the same order to avoid deadlocks between replicas.
        const string Sql = """
            insert into answer_hours (hour, placement, model_version, experiment, arm, answers, impressions, empty,
                                      degraded, slow)
            select * from unnest(@Hours, @Placements, @Models, @Experiments, @Arms, @Answers, @Impressions, @Empty,
                                 @Degraded, @Slow)
            order by 1, 2, 3, 4, 5
            on conflict (hour, placement, model_version, experiment, arm) do update
            set answers = answer_hours.answers + excluded.answers,
                impressions = answer_hours.impressions + excluded.impressions,
                empty = answer_hours.empty + excluded.empty,
                degraded = answer_hours.degraded + excluded.degraded,
                slow = answer_hours.slow + excluded.slow
            """;

        var groups = responses
            .Where(response => !response.IsWithheld)
            .GroupBy(response => (Hour: Hours.Floor(response.Id.ServedAt), response.Id.Slice))
            .ToArray();
        await connection.ExecuteAsync(
            Sql,
            new
            {
                Hours = groups.Select(group => group.Key.Hour).ToArray(),
                Placements = groups.Select(group => group.Key.Slice.Placement).ToArray(),
                Models = groups.Select(group => group.Key.Slice.ModelVersion).ToArray(),
                Experiments = groups.Select(group => group.Key.Slice.Experiment).ToArray(),
                Arms = groups.Select(group => group.Key.Slice.Arm).ToArray(),
                Answers = groups.Select(group => group.LongCount()).ToArray(),
                Impressions = groups.Select(group => group.Sum(one => (long)one.Message.ProductIds.Count)).ToArray(),
                Empty = groups.Select(group => group.LongCount(one => one.Message.ProductIds.Count == 0)).ToArray(),
                Degraded = groups.Select(group => group.LongCount(one => one.Degraded)).ToArray(),
                Slow = groups.Select(group =>
                    group.LongCount(one => one.Elapsed > _slowResponseThreshold)).ToArray(),
            },
            cancellation);
    }

    private (Slice Slice, string Product)[] NewlyShown(IReadOnlyList<ServedResponse> responses)
    {
        var day = responses.Max(response => DateOnly.FromDateTime(response.Id.ServedAt.UtcDateTime));
        if (day > _recordedDay)
        {
            _recorded.Clear();
            _recordedDay = day;
        }

        var shown = new List<(Slice, string)>();
        var today = responses.Where(one => DateOnly.FromDateTime(one.Id.ServedAt.UtcDateTime) == _recordedDay);
        foreach (var slice in today.GroupBy(one => one.Id.Slice, one => one.Message.ProductIds))
        {
            // Responses share the catalogue's strings, so most repeats are found without reading them.
            var products = new HashSet<string>(ReferenceEqualityComparer.Instance);
            foreach (var ids in slice)
            {
                for (var at = 0; at < ids.Count; at++)
                {
                    products.Add(ids[at]);
                }
            }

            shown.AddRange(products.Select(id => (slice.Key, id)).Where(one => !_recorded.Contains(one)));
        }

        return [.. shown];
    }

    private async Task RecordShownAsync(
        NpgsqlConnection connection, (Slice Slice, string Product)[] shown, CancellationToken cancellation)
    {
        const string Sql = """
            insert into shown_products (day, placement, model_version, experiment, arm, product_id)
            select @Day, * from unnest(@Placements, @Models, @Experiments, @Arms, @Products)
            order by 2, 3, 4, 5, 6
            on conflict do nothing
            """;

        if (shown.Length == 0)
        {
            return;
        }

        await connection.ExecuteAsync(
            Sql,
            new
            {
                Day = _recordedDay.ToDateTime(TimeOnly.MinValue),
                Placements = shown.Select(one => one.Slice.Placement).ToArray(),
                Models = shown.Select(one => one.Slice.ModelVersion).ToArray(),
                Experiments = shown.Select(one => one.Slice.Experiment).ToArray(),
                Arms = shown.Select(one => one.Slice.Arm).ToArray(),
                Products = shown.Select(one => one.Product).ToArray(),
            },
            cancellation);
    }
}
