using System.Diagnostics;
using System.Security.Cryptography;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Simulator;
using Ecom.Import.Sending;

namespace Ecom.Lab.Bench;

/// <summary>
/// Measures how many events per second of a typical shop mix all services process. Orders, payments, refunds and
/// sign-ins cost several times as much as a view.
/// </summary>
internal sealed class ShopBench(SystemClient client, IngestionTarget target, InstanceDirectory instance)
{
    /// <summary>The number of customers in the smallest shop that still has a typical mix.</summary>
    public const int MinCustomers = 50;

    private const int MaxCustomers = 2_000;
    private const double EventsPerCustomer = 105;

    /// <summary>
    /// Sends shops until the given number of events has been added, and waits until every service has processed them.
    /// </summary>
    /// <returns>The number of events sent, which may exceed the request by a few thousand.</returns>
    public async Task<int> FillAsync(double wanted, Action<string> report, CancellationToken cancellation)
    {
        var sent = 0;
        while (sent < wanted)
        {
            report($"{sent:N0} of {wanted:N0} events of history");
            var customers = (int)Math.Clamp((wanted - sent) / EventsPerCustomer, MinCustomers, MaxCustomers);
            sent += await LoadAsync(customers, cancellation);
        }

        return sent;
    }

    /// <summary>Sends a new shop and waits until every service has processed it.</summary>
    /// <returns>Its number of events.</returns>
    public async Task<int> LoadAsync(int customers, CancellationToken cancellation)
    {
        var (sender, events) = await PrepareAsync(customers, cancellation);
        await sender.SendEventsAsync(events, _ => { }, cancellation);
        await new Backlog(client).DrainAsync(_ => { }, cancellation);
        return events.Length;
    }

    public async Task<BenchResult> RunAsync(int customers, Action<string> report, CancellationToken cancellation)
    {
        report("simulating a new shop");
        var (sender, events) = await PrepareAsync(customers, cancellation);

        report($"sending {events.Length:N0} events");
        var (meter, tally) = (new CpuMeter(instance), new Tally());
        using var work = new ReferenceWork();
        meter.Start();
        var watch = Stopwatch.StartNew();
        await sender.SendEventsAsync(events, tally.Add, cancellation);
        var sent = watch.Elapsed.TotalSeconds;
        await new Backlog(client).DrainAsync(report, cancellation);
        var processed = watch.Elapsed.TotalSeconds;
        var spent = meter.Stop(out var others);
        var reference = await work.StopAsync();
        var perEvent = spent.Values.Sum() * 1e6 / events.Length;
        return new BenchResult
        {
            Bench = "shop",
            Metrics = new Dictionary<string, double>
            {
                ["eventsPerSecond"] = Math.Round(events.Length / processed),
                ["acceptedPerSecond"] = Math.Round(events.Length / sent),
                ["events"] = events.Length,
                ["unaccounted"] = events.Length - tally.AcceptedEvents,
                ["cpuMicrosecondsPerEvent"] = Math.Round(perEvent, 1),
                ["coresOfOthers"] = Math.Round(others / processed, 2),
            },
            Yardstick = new Dictionary<string, double> { [ReferenceWork.Metric] = Math.Round(reference, 1) },
            Ratio = Math.Round(perEvent / reference, 3),
            Processes = spent.ToDictionary(
                one => one.Key,
                IReadOnlyDictionary<string, double> (one) => Describe(one.Key, one.Value / events.Length)),
            Targets = new Dictionary<string, BenchTarget>
            {
                ["eventsPerSecond"] = new(4_000, 8_000, AtLeast: true),
                ["unaccounted"] = new(0, 0, AtLeast: false),
            },
        };
    }

    private async Task<(ShopSender Sender, ReadOnlyMemory<byte>[] Events)> PrepareAsync(
        int customers, CancellationToken cancellation)
    {
        var shop = NewShop(customers);
        var sender = new ShopSender(IngestionGateway.Connect(target.Address, target.Key, TimeProvider.System));
        await sender.SendProductsAsync(shop.Catalogue, cancellation);
        await new Backlog(client).DrainAsync(_ => { }, cancellation);
        return (sender, [.. shop.Events.Select(one => one.Json)]);
    }

    private static ShopHistory NewShop(int customers)
    {
        // Use new customers, or repeated runs would give each one hundreds of devices and cards.
        var seed = RandomNumberGenerator.GetInt32(int.MaxValue);
        return ShopSimulator.Generate(
            new ShopOptions { Seed = seed, Customers = customers }, TimeProvider.System.GetUtcNow(), $"c{seed:x}");
    }

    private Dictionary<string, double> Describe(string process, double seconds)
    {
        var metrics = new Dictionary<string, double> { ["cpuMicrosecondsPerEvent"] = Math.Round(seconds * 1e6, 1) };

        // A server's memory is spread over several processes.
        if (ServiceDefinition.All.Any(one => one.Name == process) && instance.Processes.Find(process) is { } running)
        {
            metrics["residentMiB"] = Math.Round(InstanceProcesses.MemoryBytes(running.Id) / 1048576.0);
        }

        return metrics;
    }
}
