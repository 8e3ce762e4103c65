using System.Text.Json;

namespace Ecom.Fraud.Recovery;

/// <summary>Estimates how many events a rebuild has to read from the ingestion log.</summary>
/// <param name="http">The client for the ingestion service.</param>
internal sealed class LogLength(HttpClient http)
{
    /// <summary>
    /// Returns the number of events ever accepted. It is cheap to read, but too high once old days have been dropped.
    /// </summary>
    public async Task<long> EstimateAsync(CancellationToken cancellation) =>
        (await http.GetFromJsonAsync<JsonElement>("v1/summary", cancellation)).GetProperty("accepted").GetInt64();
}
