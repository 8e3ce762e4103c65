using System.Diagnostics;
using System.Net.Http.Headers;
using Ecom.Cli.Demo;

namespace Ecom.Lab.Bench.Faults;

/// <summary>
/// Sends events on a fixed schedule regardless of the system's state, and retries each request until it succeeds.
/// </summary>
internal sealed class EventSender : IDisposable
{
    private const int MaxInFlight = 1_000;
    private const double ResendShare = 0.05;
    private const double ConcurrentResendShare = 0.03;
    private static readonly TimeSpan _maxDelay = TimeSpan.FromSeconds(1);
    private static readonly MediaTypeHeaderValue _json = new("application/json");
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(20) };
    private readonly SemaphoreSlim _slots = new(MaxInFlight);
    private readonly Ledger _ledger;
    private readonly Random _random;
    private readonly Uri _address;

    public EventSender(TrialSystem trial, Ledger ledger, int seed)
    {
        _ledger = ledger;
        _random = new Random(seed);
        _address = trial.Client.Address("ingestion", "/v1/batch");
        _http.DefaultRequestHeaders.Add("X-Api-Key", trial.SenderKey);
    }

    /// <summary>Sends batches at a fixed rate (open loop) and returns when the last has succeeded.</summary>
    /// <param name="batches">The requests.</param>
    /// <param name="rate">Events a second.</param>
    /// <param name="cancellation">Abandons pending requests.</param>
    public async Task OfferAsync(
        IReadOnlyList<IReadOnlyList<PlannedEvent>> batches, int rate, CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        var sent = 0;
        var requests = new List<Task>();
        foreach (var batch in batches)
        {
            var due = TimeSpan.FromSeconds((double)sent / rate) - watch.Elapsed;
            if (due > TimeSpan.Zero)
            {
                await Task.Delay(due, cancellation);
            }

            await _slots.WaitAsync(cancellation);
            requests.Add(OfferAsync(batch, _random.NextDouble(), cancellation));
            sent += batch.Count;
        }

        await Task.WhenAll(requests);
    }

    /// <summary>Sends one request and retries until it succeeds.</summary>
    public async Task SendAsync(IReadOnlyList<PlannedEvent> batch, CancellationToken cancellation)
    {
        foreach (var planned in batch)
        {
            _ledger.Expect(planned);
        }

        for (var pause = TimeSpan.FromMilliseconds(100); !await TrySendAsync(batch, cancellation); pause *= 2)
        {
            _ledger.Retried();
            await Task.Delay(pause < _maxDelay ? pause : _maxDelay, cancellation);
        }
    }

    public void Dispose()
    {
        _http.Dispose();
        _slots.Dispose();
    }

    private async Task OfferAsync(IReadOnlyList<PlannedEvent> batch, double draw, CancellationToken cancellation)
    {
        try
        {
            if (draw < ConcurrentResendShare)
            {
                await Task.WhenAll(SendAsync(batch, cancellation), SendAsync(batch, cancellation));
                return;
            }

            await SendAsync(batch, cancellation);
            if (draw < ConcurrentResendShare + ResendShare)
            {
                await SendAsync(batch, cancellation);
            }
        }
        finally
        {
            _slots.Release();
        }
    }

    private async Task<bool> TrySendAsync(IReadOnlyList<PlannedEvent> batch, CancellationToken cancellation)
    {
        try
        {
            using var content = new ByteArrayContent(BatchJson.Body(batch));
            content.Headers.ContentType = _json;
            using var response = await _http.PostAsync(_address, content, cancellation);
            if (!response.IsSuccessStatusCode)
            {
                return false;
            }

            var results = await BatchJson.ReadResultsAsync(response, cancellation);
            if (results.Count != batch.Count)
            {
                return false;
            }

            foreach (var (planned, result) in batch.Zip(results))
            {
                _ledger.Record(planned.MessageId, result.Status, result.EventId);
            }

            return true;
        }
        catch (Exception error) when (SystemClient.IsNoResponse(error, cancellation))
        {
            return false;
        }
    }
}
