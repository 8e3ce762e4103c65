using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Cli.Services;

/// <summary>Rebuilds the Redis state of a running service through its API.</summary>
/// <param name="client">Calls the services.</param>
/// <param name="report">Called with the progress, every two seconds.</param>
internal sealed class Rebuild(SystemClient client, Action<string> report)
{
    /// <summary>The default number of entities to compare.</summary>
    public const int DefaultVerified = 10_000;

    public static readonly string[] Services = ["feature-store", "fraud", "recommendation", "profiling"];

    /// <summary>The services whose generations can be compared.</summary>
    public static readonly string[] Comparable = ["feature-store", "fraud"];

    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(500);
    private readonly long _began = Stopwatch.GetTimestamp();
    private long _reported;

    private double Seconds => Math.Round(Stopwatch.GetElapsedTime(_began).TotalSeconds, 1);

    /// <param name="service">One of <see cref="Services"/>.</param>
    /// <param name="verify">Entities to compare; 0 is none.</param>
    /// <param name="fromLog">Whether to first backfill feature-store's history from ingestion's log.</param>
    /// <param name="cancellation">Stops waiting. The rebuild continues.</param>
    public Task<RebuildResult> RunAsync(
        string service, int verify, bool fromLog, CancellationToken cancellation) => service switch
        {
            "recommendation" => RefreshListsAsync(cancellation),
            "profiling" => RefreshProfilesAsync(cancellation),
            _ => BuildGenerationAsync(service, verify, fromLog, cancellation),
        };

    private async Task<RebuildResult> BuildGenerationAsync(
        string service, int verify, bool fromLog, CancellationToken cancellation)
    {
        const string Path = "/v1/generations";

        var before = Newest(await client.GetAsync(service, Path, cancellation), "active");
        if (fromLog)
        {
            await client.PostAsync(service, "/v1/log-fills", null, cancellation);
        }

        await client.PostAsync(service, $"{Path}?verify={verify}", null, cancellation);
        while (true)
        {
            var generations = await client.GetAsync(service, Path, cancellation);
            var active = Newest(generations, "active");
            if (Number(active) is { } number && number > (Number(before) ?? 0))
            {
                return new RebuildResult
                {
                    Service = service,
                    Generation = number,
                    Records = active!["done"]!.GetValue<long>(),
                    Seconds = Seconds,
                    Compared = active["compared"]?.GetValue<int>(),
                    Differing = active["differing"]?.GetValue<int>(),
                };
            }

            ReportProgress(await StepAsync(service, fromLog, Newest(generations, "building"), cancellation));
            await Task.Delay(_poll, cancellation);
        }
    }

    private async Task<string> StepAsync(
        string service, bool fromLog, JsonNode? building, CancellationToken cancellation)
    {
        if (fromLog && (await client.GetAsync(service, "/v1/log-fills", cancellation)).Rows() is [var fill, ..]
            && !fill["done"]!.GetValue<bool>())
        {
            return $"history: {fill["messages"]!.GetValue<long>():N0} messages read from ingestion's log";
        }

        var expected = building?["expected"]?.GetValue<long>() is { } total
            ? total.ToString("N0", CultureInfo.InvariantCulture)
            : "?";
        var done = (building?["done"]?.GetValue<long>() ?? 0).ToString("N0", CultureInfo.InvariantCulture);
        var left = building?["secondsLeft"]?.GetValue<double>() is { } seconds ? $" (about {seconds:0} s left)" : "";
        return $"generation {Number(building)}: {done} of {expected} records{left}";
    }

    private async Task<RebuildResult> RefreshListsAsync(CancellationToken cancellation)
    {
        const string Service = "recommendation";
        const string Path = "/v1/generations";

        var before = Newest(await client.GetAsync<JsonNode>(Service, Path, cancellation), "current")
            ?? throw new SetupException("No model is promoted yet: there are no lists to rebuild.");
        await client.PostAsync(Service, Path, null, cancellation);
        while (true)
        {
            var generations = await client.GetAsync(Service, Path, cancellation);
            var newest = generations.Rows()[0];
            if (Newest(generations, "current") is { } current && Number(current) > Number(before))
            {
                return new RebuildResult
                {
                    Service = Service,
                    Generation = Number(current),
                    Records = current["customers"]!.GetValue<long>() + current["products"]!.GetValue<long>(),
                    Seconds = Seconds,
                };
            }

            if (newest["state"]?.GetValue<string>() == "failed")
            {
                throw new SetupException($"The lists could not be built: {newest["error"]}");
            }

            ReportProgress($"generation {Number(newest)}: lists of {newest["customers"]} customers");
            await Task.Delay(_poll, cancellation);
        }
    }

    private async Task<RebuildResult> RefreshProfilesAsync(CancellationToken cancellation)
    {
        const string Path = "/v1/profile-refresh";

        var response = await client.PostAsync("profiling", Path, null, cancellation);
        while (response?["waiting"]?.GetValue<long>() is > 0 and var waiting)
        {
            ReportProgress($"{waiting:N0} of {response["customers"]} profiles are pending");
            await Task.Delay(_poll, cancellation);
            response = await client.GetAsync("profiling", Path, cancellation);
        }

        return new RebuildResult
        {
            Service = "profiling",
            Records = response?["customers"]?.GetValue<long>() ?? 0,
            Seconds = Seconds,
        };
    }

    private void ReportProgress(string step)
    {
        if (_reported == 0 || Stopwatch.GetElapsedTime(_reported) > TimeSpan.FromSeconds(2))
        {
            _reported = Stopwatch.GetTimestamp();
            report($"{step}, {Seconds:0} s");
        }
    }

    private static JsonNode? Newest(JsonNode? generations, string state) =>
        generations.Rows().FirstOrDefault(generation => generation["state"]?.GetValue<string>() == state);

    private static long? Number(JsonNode? generation) =>
        (generation?["number"] ?? generation?["generation"])?.GetValue<long>();
}

/// <summary>The result of a rebuild.</summary>
internal sealed record RebuildResult
{
    public required string Service { get; init; }

    /// <summary>The generation now serving; null if the service has no generations.</summary>
    public long? Generation { get; init; }

    /// <summary>The number of source records: events, payments, lists or profiles.</summary>
    public required long Records { get; init; }

    /// <summary>The time from the request until the switch.</summary>
    public required double Seconds { get; init; }

    /// <summary>Entities compared bit for bit with the generation before; null if none were.</summary>
    public int? Compared { get; init; }

    public int? Differing { get; init; }
}
