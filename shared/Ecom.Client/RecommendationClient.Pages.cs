using Ecom.Api.Recommendation;

namespace Ecom.Client;

/// <content>The requests for a whole page: several placements, or the order of the shop's own list.</content>
public sealed partial class RecommendationClient
{
    /// <summary>Gets several placements in one request. No product, or variant of it, is in two of them.</summary>
    /// <param name="questions">Up to 10 requests for the same visitor. Earlier ones choose first.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <returns>
    /// One response for each request, with the fallbacks of <see cref="GetAsync"/>. A placement that fails is empty and
    /// has an <see cref="Recommendations.Error"/>.
    /// </returns>
    /// <exception cref="ArgumentException">There is no request, or the requests name different visitors.</exception>
    /// <exception cref="EcomRequestException">There are too many requests (400), or the key is rejected.</exception>
    public async Task<IReadOnlyList<Recommendations>> GetBatchAsync(
        IReadOnlyList<RecommendationQuestion> questions, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(questions);
        if (questions.DistinctBy(one => (one.CustomerId, one.AnonymousId)).ToArray() is not [var visitor])
        {
            throw new ArgumentException("A batch needs requests for exactly one visitor.", nameof(questions));
        }

        var placements = questions.Select(one => one.ToBatchEntry());
        try
        {
            var batch = await ReadForPageAsync<Batch>(
                "v1/recommendations/batch", new { visitor.CustomerId, visitor.AnonymousId, placements }, cancellation);
            foreach (var (question, response) in questions.Zip(batch.Results))
            {
                _cache.Add(question.ToPath(), question, response);
            }

            return batch.Results;
        }
        catch (EcomRequestException error) when (error.IsTransient)
        {
            return _cache.GetFallbacks(questions, new PlacementError(error.Status, error.Message));
        }
    }

    /// <summary>Puts your list into a visitor's order. If the platform is unavailable, it keeps your order.</summary>
    /// <param name="request">The products and the visitor.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <exception cref="EcomRequestException">The request is invalid (400), or the key is rejected.</exception>
    public async Task<Ranking> RankAsync(RankingRequest request, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(request);
        try
        {
            return await ReadForPageAsync<Ranking>("v1/recommendations/rank", request, cancellation);
        }
        catch (EcomRequestException error) when (error.IsTransient)
        {
            var items = request.ProductIds.Index().DistinctBy(one => one.Item).Select((one, at) =>
                new RankedProduct { Position = at + 1, OriginalPosition = one.Index + 1, ProductId = one.Item });
            return new Ranking { RecommendationId = "", Items = [.. items], DegradedBecause = "platform_away" };
        }
    }

    private sealed record Batch
    {
        public required Recommendations[] Results { get; init; }
    }
}
