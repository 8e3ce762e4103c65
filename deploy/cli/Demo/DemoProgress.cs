namespace Ecom.Cli.Demo;

/// <summary>Tells the console how far the demo is. The console takes a long silence for an interruption.</summary>
internal sealed class DemoProgress(SystemClient client, DemoOptions options, TimeProvider clock) : IAsyncDisposable
{
    private const string Path = "/v1/demo";

    private readonly PeriodicTimer _timer = new(TimeSpan.FromSeconds(2), clock);
    private Task _reporting = Task.CompletedTask;
    private Step _step = new("starting", From: 0, To: 0);

    /// <summary>When this shop was first loaded into the installation, possibly by an earlier run.</summary>
    public DateTimeOffset StartedAt { get; private set; }

    private string Shop => options switch
    {
        { Data: not null } => $"file-{options.Seed}",
        { Fashion: { } fashion } => $"fashion-{fashion.Seed}",
        _ => $"general-{options.Seed}",
    };

    public async Task StartAsync(CancellationToken cancellation)
    {
        var earlier = await client.GetAsync("console", Path, cancellation);
        StartedAt = (string?)earlier?["shop"] == Shop ? (DateTimeOffset)earlier!["startedAt"]! : clock.GetUtcNow();
        await ReportAsync(cancellation);
        _reporting = KeepReportingAsync(cancellation);
    }

    /// <summary>Begins a step that takes the demo up to a percentage.</summary>
    public void Begin(string title, int upTo) => _step = new Step(title, _step.To, upTo);

    /// <summary>Sets the share of the current step that is done. It never falls.</summary>
    public void Advance(double share) => _step = _step with { Done = Math.Clamp(share, _step.Done, 1) };

    public async Task FinishAsync(CancellationToken cancellation)
    {
        await DisposeAsync();
        _step = new Step("ready", From: 100, To: 100);
        await ReportAsync(cancellation);
    }

    public async ValueTask DisposeAsync()
    {
        _timer.Dispose();
        await _reporting;
    }

    private async Task KeepReportingAsync(CancellationToken cancellation)
    {
        while (await _timer.WaitForNextTickAsync(CancellationToken.None))
        {
            try
            {
                await ReportAsync(cancellation);
            }
            catch (Exception error) when (error is SetupException or OperationCanceledException)
            {
                // The shop can load while the console restarts.
            }
        }
    }

    private async Task ReportAsync(CancellationToken cancellation)
    {
        var isImported = options.Data is not null;
        var status = new { Shop, StartedAt, Step = _step.Title, _step.Percent, isImported };
        await client.PutAsync("console", Path, status, cancellation);
    }

    private sealed record Step(string Title, int From, int To, double Done = 0)
    {
        public int Percent => From + (int)(Done * (To - From));
    }
}
