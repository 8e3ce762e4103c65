using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Ecom.ServiceDefaults.Messaging;

namespace Ecom.Fraud.Jobs;

/// <summary>How many events a rebuild has to read from ingestion's log, and how many a page of it holds.</summary>
/// <param name="http">Has the address of ingestion.</param>
internal sealed class LogLength(HttpClient http)
{
    /// <summary>The events of a page, whose messages hold up to a hundred each.</summary>
    public static long Of(LogPage page) => page.Messages.Sum(message => message.Name switch
    {
        nameof(InteractionsRecorded) => message.Body.GetProperty("interactions").GetArrayLength(),
        nameof(CustomEventsRecorded) => message.Body.GetProperty("events").GetArrayLength(),
        _ => 1,
    });

    /// <summary>All that was ever accepted, which costs no counting: too many once old days were dropped.</summary>
    public async Task<long> EstimateAsync(CancellationToken cancellation) =>
        (await http.GetFromJsonAsync<JsonElement>("v1/summary", cancellation)).GetProperty("accepted").GetInt64();
}
