using System.Diagnostics;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>One replica of a Deployment, run as a process and probed as the kubelet would.</summary>
public sealed class Replica
{
    private static readonly HttpClient _probes = new() { DefaultRequestHeaders = { ConnectionClose = true } };
    private readonly PodProcesses _pods;
    private readonly JsonNode _pod;
    private readonly JsonNode _container;
    private readonly Dictionary<string, int> _ports = [];
    private Process? _process;
    private Task _probing = Task.CompletedTask;
    private volatile bool _passesProbe;
    private volatile bool _isTerminating;

    internal Replica(PodProcesses pods, JsonNode pod, int number)
    {
        (_pods, _pod) = (pods, pod.DeepClone());
        _container = _pod["spec"]!["containers"]![0]!;
        Service = $"{_container["name"]}";
        Name = $"{Service}-{number}";
        Directory.CreateDirectory(Path.GetDirectoryName(LogPath)!);
        File.Delete(LogPath);
    }

    public string Service { get; }

    public string Name { get; }

    public Uri Address => new($"http://127.0.0.1:{GetPort("http")}");

    public string LogPath => Path.Combine(Repository.MainInstance, "test-results", "chart", $"{Name}.log");

    public bool IsReady => _passesProbe && !_isTerminating;

    public long MemoryLimit => PodProcesses.GetMemoryLimit(_container);

    /// <summary>The peak resident memory in bytes, across restarts and without child processes.</summary>
    public long PeakMemory { get; private set; }

    /// <summary>Returns the loopback port for the name or number of a container port.</summary>
    public int GetPort(string port) => _ports[port];

    internal bool Matches(JsonNode selector) =>
        selector.AsObject().All(label => $"{_pod["metadata"]!["labels"]![label.Key]}" == $"{label.Value}");

    internal async Task AssignPortsAsync(PortAllocator ports)
    {
        foreach (var port in _container["ports"].Rows())
        {
            _ports[$"{port["name"]}"] = _ports[$"{port["containerPort"]}"] =
                await ports.AssignAsync($"{Name} {port["name"]}", default);
        }
    }

    /// <summary>Starts the replica with empty folders, and waits until it is ready.</summary>
    internal async Task StartAsync()
    {
        var start = _pods.Prepare(_pod, _container);
        start.Environment.Remove("ASPNETCORE_HTTP_PORTS", out var ports);
        start.Environment["ASPNETCORE_URLS"] =
            string.Join(';', ports!.Split(';').Select(port => $"http://127.0.0.1:{GetPort(port)}"));
        start.Environment["Proxy__PublicPort"] = $"{GetPort(start.Environment["Proxy__PublicPort"]!)}";
        string[] logging = ["sh", "-c", "exec setsid \"$@\" >>\"$0\" 2>&1 </dev/null", LogPath];
        foreach (var (index, word) in logging.Index())
        {
            start.ArgumentList.Insert(index, word);
        }

        _isTerminating = false;
        var process = _process = Process.Start(start)!;
        _probing = Task.Run(() => WatchAsync(process));
        await Eventually.BeTrueAsync(() => Task.FromResult(IsReady || _probing.IsCompleted), seconds: 600);
        Assert.True(IsReady, $"{Name} did not start. See {LogPath}.");
        await Eventually.BeTrueAsync(
            async () => await ProbeAsync("startupProbe") && await ProbeAsync("livenessProbe"));
    }

    /// <summary>Sends SIGTERM, and requires a clean exit within the grace period.</summary>
    internal async Task StopAsync()
    {
        Assert.False(_process!.HasExited, $"{Name} has ended by itself. See {LogPath}.");
        await ExternalCommand.RunAsync("sh", ["-c", $"kill -TERM {_process.Id}"], default);

        // Kubernetes removes a terminating pod from its Services, but the proxies learn of it a moment later.
        await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System);
        _isTerminating = true;
        await _probing.WaitAsync(TimeSpan.FromSeconds((int)_pod["spec"]!["terminationGracePeriodSeconds"]!));
        Assert.True(_process.ExitCode == 0, $"{Name} ended with {_process.ExitCode}. See {LogPath}.");
        _process.Dispose();
    }

    private async Task WatchAsync(Process process)
    {
        var probe = _container["readinessProbe"]!;
        var exit = process.WaitForExitAsync();
        for (var failures = 0; !exit.IsCompleted;)
        {
            failures = await ProbeAsync("readinessProbe") ? 0 : failures + 1;
            _passesProbe = failures == 0 || (_passesProbe && failures < (int)probe["failureThreshold"]!);
            RecordMemory(process);
            var period = TimeSpan.FromSeconds(_passesProbe ? (int)probe["periodSeconds"]! : 1);
            await exit.WaitAsync(period).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        _passesProbe = false;
    }

    private void RecordMemory(Process process)
    {
        try
        {
            process.Refresh();
            PeakMemory = Math.Max(PeakMemory, process.PeakWorkingSet64);
        }
        catch (InvalidOperationException)
        {
            // The process has just exited.
        }
    }

    private async Task<bool> ProbeAsync(string kind)
    {
        var probe = _container[kind]!;
        var port = GetPort($"{probe["httpGet"]!["port"]}");
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds((int)probe["timeoutSeconds"]!));
        try
        {
            using var response = await _probes.GetAsync(
                $"http://127.0.0.1:{port}{probe["httpGet"]!["path"]}", timeout.Token);
            return response.IsSuccessStatusCode;
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException)
        {
            return false;
        }
    }
}
