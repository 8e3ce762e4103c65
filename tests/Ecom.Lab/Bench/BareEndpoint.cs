using System.Net;

namespace Ecom.Lab.Bench;

/// <summary>Measures the reference: the no-op endpoint <c>/health/live</c> under the same load generator.</summary>
internal static class BareEndpoint
{
    private const int MaxWarmUps = 15;
    private const int FlatWarmUps = 3;
    private static readonly TimeSpan _warmUp = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan _duration = TimeSpan.FromSeconds(3);

    /// <param name="address">The address of the service.</param>
    /// <param name="perSecond">Requests per second; 0 for unlimited.</param>
    /// <param name="lanes">Requests in flight.</param>
    /// <param name="cancellation">Stops the run.</param>
    public static async Task<LoadRun> MeasureAsync(
        Uri address, double perSecond, int lanes, CancellationToken cancellation)
    {
        using var http = new HttpClient(new SocketsHttpHandler { ActivityHeadersPropagator = null });
        var live = new Uri(address, "/health/live");

        // Until the JIT has optimised both sides, the rate is far too low and would inflate every ratio.
        var best = 0.0;
        for (var (turns, flat) = (0, 0); turns < MaxWarmUps && flat < FlatWarmUps; turns++)
        {
            var rate = (await new OpenLoop(lanes).RunAsync(0, _warmUp, SendAsync, cancellation)).PerSecond;
            (flat, best) = (rate > best * 1.05 ? 0 : flat + 1, Math.Max(best, rate));
        }

        return await new OpenLoop(lanes).RunAsync(perSecond, _duration, SendAsync, cancellation);

        async Task SendAsync(int lane, long number, CancellationToken stopped)
        {
            using var response = await http.GetAsync(live, stopped);
            if (response.StatusCode != HttpStatusCode.OK)
            {
                throw new SetupException($"{live} returned {(int)response.StatusCode}.");
            }
        }
    }
}
