using System.Diagnostics;
using System.Globalization;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Import.Sending;

namespace Ecom.Lab.Bench;

/// <summary>Measures how much ingestion's resident memory grows during each stage of a large import.</summary>
internal sealed class ImportBench(InstanceDirectory instance, IngestionTarget target)
{
    private const int Products = 20_000;
    private const int CustomersPerMegabyte = 500;
    private static readonly TimeSpan _interval = TimeSpan.FromMilliseconds(250);

    private readonly IngestionGateway _gateway =
        IngestionGateway.Connect(target.Address, target.Key, TimeProvider.System);

    public async Task<BenchResult> RunAsync(
        int megabytes, int events, Action<string> report, CancellationToken cancellation)
    {
        var processes = ProcessTree.Read(instance)["ingestion"].ToArray();
        await using var file = File.Create(
            Path.Combine(Path.GetTempPath(), $"ecom-bench-{Guid.NewGuid():N}.csv"));
        report("writing the file");
        var rows = WriteOrders(file, megabytes);
        var (client, before) = (new ImportClient(_gateway), ReadResident());
        var metrics = new Dictionary<string, double> { ["rows"] = rows, ["extraMiB"] = 0 };
        try
        {
            var import = await client.CreateAsync([file.Name], new ImportOptions(), cancellation);
            var path = $"v1/imports/{import.Id}";
            await MeasureAsync("upload", client.UploadAsync(import, [file.Name], (_, _, _) => { }, cancellation));
            await MeasureAsync("preview", WaitAsync(path, "preview", new { }, events, cancellation));
            await MeasureAsync("import", WaitAsync(path, "start", new { train = false }, events, cancellation));
            using var http = new HttpClient { DefaultRequestHeaders = { { "X-Api-Key", target.Key } } };
            (await http.DeleteAsync(new Uri(target.Address, path), cancellation)).EnsureSuccessStatusCode();
        }
        finally
        {
            File.Delete(file.Name);
        }

        return new BenchResult
        {
            Bench = "import",
            Metrics = metrics,
            Yardstick = new Dictionary<string, double> { ["residentBeforeMiB"] = Math.Round(before) },
            Ratio = Math.Round(metrics["extraMiB"] / before, 2),
            Targets = new Dictionary<string, BenchTarget> { ["extraMiB"] = new(300, 200, AtLeast: false) },
            Notes = [$"The file has {megabytes:N0} MB. The import reads all of it and stops after {events:N0} events."],
        };

        double ReadResident() => processes.Sum(process => FootprintBench.Read(process).Resident);

        async Task MeasureAsync(string stage, Task work)
        {
            report(stage);
            var (watch, extra) = (Stopwatch.StartNew(), 0.0);
            while (!work.IsCompleted)
            {
                await Task.Delay(_interval, cancellation);
                extra = Math.Max(extra, Math.Round(ReadResident() - before));
            }

            await work;
            metrics[$"{stage}Seconds"] = Math.Round(watch.Elapsed.TotalSeconds, 1);
            metrics[$"{stage}ExtraMiB"] = extra;
            metrics["extraMiB"] = Math.Max(metrics["extraMiB"], extra);
        }
    }

    // Orders have three lines of about 200 bytes.
    private static int WriteOrders(FileStream file, int megabytes)
    {
        using var text = new StreamWriter(file);
        text.WriteLine("Order,Date,Customer ID,Email,Country,SKU,Product name,Category,Quantity,Unit price,Note");
        var (random, rows, run) = (new Random(1), 0, $"{Guid.NewGuid():N}"[..8]);
        var now = TimeProvider.System.GetUtcNow();
        for (var order = 0; file.Position < megabytes * 1_000_000L; order++)
        {
            var (buyer, at) = (random.Next(megabytes * CustomersPerMegabyte), now.AddMinutes(-random.Next(1_000_000)));
            for (var line = 0; line < 3; line++, rows++)
            {
                var product = random.Next(Products);
                text.WriteLine(string.Create(
                    CultureInfo.InvariantCulture,
                    $"{run}-{order},{at:u},bench-{buyer},buyer{buyer}@shop.example,GB,bench-{product},"
                    + $"Enamel mug in pattern {product},Kitchen {product % 40},{line + 1},{5 + (product % 50)}.50,"
                    + $"Please leave the parcel with a neighbour if nobody is at home"));
            }
        }

        return rows;
    }

    private async Task WaitAsync(string path, string action, object body, int events, CancellationToken cancellation)
    {
        var import = await _gateway.SendAsync<ImportStatus>(
            HttpMethod.Post, $"{path}/{action}", () => JsonContent.Create(body), cancellation);
        while (import.State is ImportStates.Reading or ImportStates.Importing && import.ProcessedEvents < events)
        {
            await Task.Delay(_interval, cancellation);
            import = await _gateway.SendAsync<ImportStatus>(HttpMethod.Get, path, () => null, cancellation);
        }

        if (import.Error is not null || import.State == ImportStates.NeedsInput)
        {
            throw new SetupException($"The import ended as {import.State}. {import.Error}");
        }
    }
}
