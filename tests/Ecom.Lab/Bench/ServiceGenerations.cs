using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Lab.Bench;

/// <summary>Monitors the Redis state generations of feature-store or fraud for a benchmark.</summary>
internal sealed class ServiceGenerations(SystemClient client, string service)
{
    private const string Path = "/v1/generations";
    private const int PollsPerReport = 10;
    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(500);

    /// <summary>Begins a full rebuild.</summary>
    public Task BeginAsync(CancellationToken cancellation) => client.PostAsync(service, Path, null, cancellation);

    /// <summary>Returns the generation with the highest number.</summary>
    public async Task<JsonNode> NewestAsync(CancellationToken cancellation) =>
        (await client.GetAsync(service, Path, cancellation)).Rows()[0];

    /// <summary>Waits until nothing is lost, being built or being deleted.</summary>
    public async Task WaitUntilIdleAsync(Action<string> report, CancellationToken cancellation)
    {
        for (var poll = 1; (await client.GetAsync(service, Path, cancellation)).Rows().Any(IsBusy); poll++)
        {
            if (poll % PollsPerReport == 0)
            {
                report($"{service} is rebuilding its state");
            }

            await Task.Delay(_poll, cancellation);
        }
    }

    private static bool IsBusy(JsonNode generation) => (string?)generation["state"] switch
    {
        "building" or "retired" => true,
        "active" => generation["isLost"]!.GetValue<bool>(),
        _ => false,
    };
}
