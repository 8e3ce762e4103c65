using System.Diagnostics;
using System.Security.Cryptography;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Lab.Bench.Fraud;

namespace Ecom.Lab.Bench;

/// <summary>
/// Measures the maximum read or write rate of feature-store or fraud in a closed loop. A fraud write is a decision. A
/// feature-store write is a view, which counts once it has become a feature.
/// </summary>
internal sealed class LiveLoad(
    SystemClient client, IngestionTarget target, string service, string readKey, string assessKey)
{
    private const int Lanes = 32;
    private const int BatchSize = 100;
    private const int CustomersRead = 500;
    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(2);

    private readonly string _run = RandomNumberGenerator.GetHexString(8, lowercase: true);
    private readonly long[] _batchesSent = new long[Lanes];
    private char _part = 'a';

    private bool IsFraud => service == "fraud";

    /// <summary>Returns the reads per second of all features of the customers created by the first writes.</summary>
    public async Task<double> ReadAsync(TimeSpan duration, CancellationToken cancellation)
    {
        var address = client.Address(service);
        byte[][] requests =
        [
            .. Customers().Select(id => HttpLane.Request(
                address, $"/v1/features/customer/{Uri.EscapeDataString(id)}", readKey)),
        ];
        using var lanes = await HttpLanes.OpenAsync(address, Lanes, requests, cancellation);
        return (await lanes.RunAsync(0, duration, cancellation)).PerSecond;
    }

    /// <summary>Writes a second.</summary>
    public async Task<double> WriteAsync(TimeSpan duration, CancellationToken cancellation)
    {
        if (IsFraud)
        {
            using var requests = await AssessRequests.OpenAsync(
                client.Address(service), assessKey, Lanes, cancellation);
            return (await requests.RunAsync(Payments(), _part++, 0, duration, cancellation)).PerSecond;
        }

        using var sender = new EventSender(target);
        ViewBatch[] batches =
            [.. Enumerable.Range(0, Lanes).Select(lane => new ViewBatch(GetRunId(lane), BatchSize, BatchSize))];
        return BatchSize * (await new OpenLoop(Lanes).RunAsync(0, duration, SendAsync, cancellation)).PerSecond;

        async Task SendAsync(int lane, long number, CancellationToken stopped)
        {
            var views = batches[lane].Fill(_batchesSent[lane]++, TimeProvider.System.GetUtcNow());
            await sender.SendAsync("v1/batch", views, BatchSize, stopped);
            await AwaitViewsAsync(ViewBatch.CustomerId(GetRunId(lane), BatchSize - 1), _batchesSent[lane], stopped);
        }
    }

    // Each lane has its own customers, and each batch has one view per customer.
    private string GetRunId(int lane) => $"{_run}{lane:D2}";

    private PaymentStream Payments() => new(_run, seed: 1);

    private IEnumerable<string> Customers()
    {
        var (payments, now) = (Payments(), TimeProvider.System.GetUtcNow());
        return Enumerable.Range(0, CustomersRead)
            .Select(number => IsFraud
                ? payments.Next('a', number, now).CustomerId
                : ViewBatch.CustomerId(GetRunId(number % Lanes), number / Lanes))
            .OfType<string>();
    }

    private async Task AwaitViewsAsync(string customer, long views, CancellationToken cancellation)
    {
        for (var watch = Stopwatch.StartNew(); watch.Elapsed < _timeout;)
        {
            await Task.Delay(_poll, cancellation);
            var response = await RecoveryProbe.ReadFeaturesAsync(client, customer, cancellation);
            if (response?["features"]?[0]?["value"]?.GetValue<double>() >= views)
            {
                return;
            }
        }

        throw new SetupException($"A view of {customer} has not become a feature. See ./ecom status.");
    }
}
