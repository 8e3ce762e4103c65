using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ecom.Cli.Infrastructure;
using Ecom.Testing;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>A real Prometheus with the configuration of deploy/monitoring, aimed at processes on loopback.</summary>
internal sealed partial class Prometheus : IAsyncDisposable
{
    private static readonly Lazy<Task> _installation = new(async () =>
    {
        // Newer versions of Debian have promtool in a package of its own.
        await DebianPackages.EnsureAsync(["prometheus"], _ => { }, default);
        await DebianPackages.EnsureAsync(["promtool"], _ => { }, default);
    });

    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-prometheus-").FullName;
    private readonly CancellationTokenSource _stop = new();
    private readonly HttpClient _client = new();
    private Task _run = Task.CompletedTask;

    public static string GetPath(string file) => Path.Combine(Repository.Root, "deploy", "monitoring", file);

    public static Task InstallAsync() => _installation.Value;

    /// <param name="replicas">The addresses of each service.</param>
    /// <param name="hasPodLabels">Whether targets also get the labels that they have in Kubernetes.</param>
    public async Task StartAsync(ILookup<string, Uri> replicas, bool hasPodLabels)
    {
        const string PodLabels = """
                relabel_configs:
                  - {target_label: namespace, replacement: shop}
                  - {target_label: pod, source_labels: [__address__]}
            """;

        await InstallAsync();
        var settings = Target().Replace(
            await File.ReadAllTextAsync(GetPath("prometheus.yml")),
            target => string.Join(", ", replicas[target.Groups[1].Value].Select(url => $"'{url.Authority}'")));
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "prometheus.yml"),
            settings.Replace("30s", "5s", StringComparison.Ordinal) + (hasPodLabels ? PodLabels : ""));
        File.Copy(GetPath("alerts.yml"), Path.Combine(_folder, "alerts.yml"));
        string[] arguments =
            ["--config.file=prometheus.yml", "--storage.tsdb.path=data", "--web.listen-address=127.0.0.1:0"];
        var listening = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        var run = ExternalCommand.TryRunAsync(
            new ProcessStartInfo("prometheus", arguments) { WorkingDirectory = _folder },
            line => _ = Listening().Match(line) is { Success: true } found && listening.TrySetResult(found.Value),
            _stop.Token);
        _run = run;
        _client.BaseAddress = await Task.WhenAny(listening.Task, run) == run
            ? throw new InvalidOperationException((await run).Output)
            : new Uri($"http://{await listening.Task}");
        await Eventually.BeTrueAsync(async () => (await _client.GetAsync("/-/ready")).IsSuccessStatusCode);
    }

    /// <summary>Returns whether a query has a result that is a number.</summary>
    public async Task<bool> HasDataAsync(string query)
    {
        var response = await _client.GetFromJsonAsync<JsonNode>($"/api/v1/query?query={Uri.EscapeDataString(query)}");
        return response!["data"]!["result"]!.AsArray().Any(series => (string?)series!["value"]![1] != "NaN");
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
        _client.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [GeneratedRegex("\"([a-z-]+):8080\"")]
    private static partial Regex Target();

    [GeneratedRegex(@"(?<=Listening on.*)127\.0\.0\.1:\d+")]
    private static partial Regex Listening();
}
