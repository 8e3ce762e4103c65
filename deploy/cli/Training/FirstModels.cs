using Ecom.Cli.Demo;

namespace Ecom.Cli.Training;

/// <summary>
/// Waits for the models that the training service starts after an import, and until the services have built their
/// lists, segments and forecasts.
/// </summary>
internal sealed class FirstModels(SystemClient client)
{
    /// <summary>How long the backlog, and any rebuild that it waits for, may make no progress.</summary>
    public TimeSpan StallTimeout { get; init; } = TimeSpan.FromMinutes(2);

    /// <returns>For each trainer, the reason why its model has no champion; null if it has one.</returns>
    /// <exception cref="SetupException">A service does not respond or makes no progress.</exception>
    public async Task<IReadOnlyDictionary<string, string?>> WaitAsync(Guid importId,
        IReadOnlyList<(string Trainer, string Model)> wanted, Action<string> report, CancellationToken cancellation)
    {
        // The last round waits until training has received the request.
        for (var isPending = true; isPending;)
        {
            var import = await client.GetAsync("ingestion", $"/v1/imports/{importId}", cancellation);
            isPending = (bool?)import?["trainingPending"] == true;
            await DrainAsync(report, cancellation);
        }

        var reasons = new Dictionary<string, string?>();
        foreach (var (trainer, model) in wanted)
        {
            var error = await client.GetAsync("training", $"/v1/models/{model}/champion", cancellation) is null
                ? await new TrainingRuns(client, "import").WaitForLatestAsync(new(trainer), report, cancellation)
                : null;
            reasons[trainer] = error ?? await WhyNoChampionAsync(trainer, model, cancellation);
        }

        await new FirstDecisions(client).WaitAsync(report, cancellation);
        return reasons;
    }

    // A large history may take hours, so time out only when progress stops.
    private async Task DrainAsync(Action<string> report, CancellationToken cancellation)
    {
        using var stall = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        stall.CancelAfter(StallTimeout);
        string? last = null;
        try
        {
            await new Backlog(client).DrainAsync(Report, stall.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new SetupException("The services make no progress with the history. See ./ecom status and errors.");
        }

        void Report(string left)
        {
            if (left != last)
            {
                stall.CancelAfter(StallTimeout);
                report(last = left);
            }
        }
    }

    private async Task<string?> WhyNoChampionAsync(string trainer, string model, CancellationToken cancellation)
    {
        var path = $"/v1/models/{model}";
        if (await client.GetAsync("training", $"{path}/champion", cancellation) is not null)
        {
            return null;
        }

        var rejected = await client.GetAsync("training", $"{path}/challenger", cancellation) is { } challenger
            ? await client.GetAsync("training", $"{path}/versions/{challenger["version"]}", cancellation)
            : null;
        return rejected is null ? "No version was promoted."
            : (string?)rejected["trainer"] == trainer ? $"{rejected["verdict"]}"
            : $"No champion, nor by {rejected["trainer"]}: {rejected["verdict"]}";
    }
}
