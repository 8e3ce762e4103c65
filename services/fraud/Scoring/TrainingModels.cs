using System.Net;

namespace Ecom.Fraud.Scoring;

/// <summary>Queries the training service for model versions.</summary>
internal sealed class TrainingModels(HttpClient training)
{
    /// <returns>Null if the newest version is the champion or there is no version.</returns>
    public async Task<StoredModel?> FindChallengerAsync(CancellationToken cancellation)
    {
        using var response = await training.GetAsync($"v1/models/{CurrentModels.Name}/challenger", cancellation);
        return response.StatusCode == HttpStatusCode.NotFound
            ? null
            : await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<StoredModel>(cancellation);
    }
}
