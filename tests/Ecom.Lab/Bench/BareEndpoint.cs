using System.Net;

namespace Ecom.Lab.Bench;

/// <summary>The reference: an endpoint that does nothing, <c>/health/live</c>, asked by the same generator.</summary>
internal static class BareEndpoint
{
    private const int MostWarmUps = 15;
    private const int FlatWarmUps = 3;
    private static readonly TimeSpan _warmUp = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan _duration = TimeSpan.FromSeconds(3);

    /// <param name="address">Of the service.</param>
    /// <param name="perSecond">Requests a second; 0 as fast as answers come.</param>
    /// <param name="lanes">Requests in flight.</param>
    /// <param name="cancellation">Stops the run.</param>
    public static async Task<LoadRun> MeasureAsync(
        Uri address, double perSecond, int lanes, CancellationToken cancellation)
    {
        using var http = new HttpClient(new SocketsHttpHandler { ActivityHeadersPropagator = null });
        var live = new Uri(address, "/health/live");

        // Until both sides have optimised their code, the rate is a fraction of the true one and flatters every ratio.
        var best = 0.0;
        for (var (turns, flat) = (0, 0); turns < MostWarmUps && flat < FlatWarmUps; turns++)
        {
            var rate = (await new OpenLoop(lanes).RunAsync(0, _warmUp, AskAsync, cancellation)).PerSecond;
            (flat, best) = (rate > best * 1.05 ? 0 : flat + 1, Math.Max(best, rate));
        }

        return await new OpenLoop(lanes).RunAsync(perSecond, _duration, AskAsync, cancellation);

        async Task AskAsync(int lane, long number, CancellationToken stopped)
        {
            using var answer = await http.GetAsync(live, stopped);
            if (answer.StatusCode != HttpStatusCode.OK)
            {
                throw new SetupException($"{live} says {(int)answer.StatusCode}.");
            }
        }
    }
}
