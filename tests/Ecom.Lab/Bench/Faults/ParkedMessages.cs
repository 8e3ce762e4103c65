using Ecom.Cli.Services;

namespace Ecom.Lab.Bench.Faults;

/// <summary>Verifies that poison messages, and only those, are parked.</summary>
internal static class ParkedMessages
{
    private const int MaxPolls = 120;
    private const int ConsumersOfOrders = 6;

    public static async Task CheckAsync(
        TrialSystem trial, int poison, Findings findings, CancellationToken cancellation)
    {
        var expected = poison * ConsumersOfOrders;
        var found = await CountAsync(trial, cancellation);

        // Health shows a count that each service refreshes periodically, so it can lag behind.
        for (var polls = 0; found != expected && polls < MaxPolls; polls++)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), cancellation);
            found = await CountAsync(trial, cancellation);
        }

        findings.Add(
            Findings.Parked,
            Math.Abs(found - expected),
            () => $"{found} messages are parked, of which {expected} are poison");
    }

    private static async Task<long> CountAsync(TrialSystem trial, CancellationToken cancellation)
    {
        var found = 0L;
        foreach (var service in ServiceDefinition.All.Where(service => service.Name != "console"))
        {
            var health = await trial.GetAsync(service.Name, "/health/ready", cancellation);
            found += (health["checks"]?.AsArray() ?? [])
                .Where(check => check?["name"]?.GetValue<string>() == "queues")
                .SelectMany(check => check?["data"]?.AsObject() ?? [])
                .Sum(queue => queue.Value?["errors"]?.GetValue<long>() ?? 0);
        }

        return found;
    }
}
