using System.Text.Json;

namespace Ecom.Fraud.Jobs;

/// <summary>How many events a rebuild has to read from ingestion's log.</summary>
/// <param name="http">Has the address of ingestion.</param>
internal sealed class LogLength(HttpClient http)
{
    /// <summary>All that was ever accepted, which costs no counting: too many once old days were dropped.</summary>
    public async Task<long> EstimateAsync(CancellationToken cancellation) =>
        (await http.GetFromJsonAsync<JsonElement>("v1/summary", cancellation)).GetProperty("accepted").GetInt64();
}
