using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Serving;
using Microsoft.AspNetCore.WebUtilities;

namespace Ecom.Recommendation.Mailings;

/// <summary>Produces the rows of exports. All exports of a replica take turns, and pause half of the time.</summary>
internal sealed class MailingExport(
    Recipients recipients, Recommendations recommendations, MailingStore store, TimeProvider clock) : IDisposable
{
    private const int BatchSize = 50;
    private const int MaxAttempts = 5;
    private static readonly TimeSpan _maxPause = TimeSpan.FromSeconds(1);

    private readonly SemaphoreSlim _turn = new(1);

    /// <param name="mailing">The customers.</param>
    /// <param name="template">The request without a visitor, and therefore outside experiments.</param>
    /// <param name="control">The control group, if it is on.</param>
    /// <param name="cancellation">Cancels the export.</param>
    public async IAsyncEnumerable<MailingRow> ReadAsync(
        MailingRequest mailing,
        RecommendationRequest template,
        ControlGroup? control,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        await foreach (var batch in recipients.ReadAsync(mailing, cancellation).Chunk(BatchSize))
        {
            var requests = batch.Where(one => one.Excluded is null)
                .Select(one => template with { CustomerId = one.CurrentId, IsPreview = true })
                .Select(request => control?.Apply(request) ?? request);
            var (responses, now) = (await RecommendAsync([.. requests], cancellation), clock.GetUtcNow());
            var rows = Array.ConvertAll(batch, one => one.Excluded is { } reason
                ? new MailingRow(one.CustomerId, reason, null, [])
                : CreateRow(one.CustomerId, responses.Dequeue(), now));
            await store.CountAsync(now, rows.Count(row => row.Items.Count > 0), cancellation);
            foreach (var row in rows)
            {
                yield return row;
            }
        }
    }

    public void Dispose() => _turn.Dispose();

    // The id names no model, so that clicks without impressions stay out of the model's click rate.
    private static MailingRow CreateRow(string customerId, RecommendationResponse response, DateTimeOffset now)
    {
        var id = response.Items.Count == 0 ? null : ResponseId.Create(MailingStore.Placement, now).Write();
        var status = response.ControlGroup == true ? "control_group"
            : id is null ? "empty"
            : response.Personalised ? "personal"
            : "general";
        var items = response.Items.Select(item => item.Url is { } url
            ? item with { Url = QueryHelpers.AddQueryString(url, "recommendation_id", id!) }
            : item);
        return new MailingRow(customerId, status, id, [.. items]);
    }

    private async Task<Queue<RecommendationResponse>> RecommendAsync(
        RecommendationRequest[] requests, CancellationToken cancellation)
    {
        await _turn.WaitAsync(cancellation);
        try
        {
            for (var attempt = 0; attempt < MaxAttempts; attempt++)
            {
                var started = Stopwatch.GetTimestamp();
                var responses = (await recommendations.RecommendEachAsync(requests, cancellation))?.Select(json =>
                    JsonSerializer.Deserialize<RecommendationResponse>(json.ToString(), JsonSerializerOptions.Web)!)
                    .ToArray();
                var elapsed = Stopwatch.GetElapsedTime(started);
                await Task.Delay(responses is null || elapsed > _maxPause ? _maxPause : elapsed, cancellation);
                if (responses is not null)
                {
                    return new(responses);
                }
            }

            throw new MailingException(503, "Personal lists are unavailable at the moment. Try again later.");
        }
        finally
        {
            _turn.Release();
        }
    }
}

/// <summary>One customer's products for a mailing.</summary>
/// <param name="CustomerId">The customer's id.</param>
/// <param name="Status">One of personal, general, empty, control_group, no_consent, known_fraud and erased.</param>
/// <param name="RecommendationId">The id that credits clicks to the mailing, or null without products.</param>
/// <param name="Items">The products, best first. Their links have the id as recommendation_id.</param>
internal sealed record MailingRow(
    string CustomerId, string Status, string? RecommendationId, IReadOnlyList<RecommendedProduct> Items);
