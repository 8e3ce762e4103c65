using Ecom.Cli.Infrastructure;

namespace Ecom.Lab.Bench;

/// <summary>Processor time that all processes of a system take: at rest, and for one request.</summary>
/// <param name="instance">The system.</param>
/// <param name="lanes">Requests under way at most.</param>
internal sealed class CostMeter(InstanceDirectory instance, int lanes)
{
    // What was just compiled costs less from then on.
    private static readonly TimeSpan _warmUp = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _duration = TimeSpan.FromSeconds(8);

    // After many events, lists, profiles and forecasts are made for some time.
    private const double QuietCores = 0.4;
    private const int MostLooks = 12;
    private static readonly TimeSpan _look = TimeSpan.FromSeconds(5);

    // Processor seconds a second when nobody asks anything and what came before is worked off.
    public async Task<double> IdleAsync(CancellationToken cancellation)
    {
        for (var look = 0; look < MostLooks && await CoresAsync(_look, cancellation) > QuietCores; look++)
        {
        }

        return await CoresAsync(_duration, cancellation);
    }

    private async Task<double> CoresAsync(TimeSpan during, CancellationToken cancellation)
    {
        var meter = new CpuMeter(instance);
        meter.Start();
        await Task.Delay(during, cancellation);
        return SecondsOfSystem(meter) / during.TotalSeconds;
    }

    // Microseconds for one request, less what the system takes at rest.
    public async Task<double> CostOfAsync(
        double idle,
        double perSecond,
        Func<long, CancellationToken, Task<HttpResponseMessage>> ask,
        CancellationToken cancellation)
    {
        async Task AskAsync(int lane, long number, CancellationToken stopped)
        {
            using var answer = await ask(number, stopped);
            if (!answer.IsSuccessStatusCode)
            {
                throw new SetupException($"{answer.RequestMessage?.RequestUri} says {(int)answer.StatusCode}.");
            }
        }

        await new OpenLoop(lanes).RunAsync(perSecond, _warmUp, AskAsync, cancellation);
        var meter = new CpuMeter(instance);
        meter.Start();
        var load = await new OpenLoop(lanes).RunAsync(perSecond, _duration, AskAsync, cancellation);
        return (SecondsOfSystem(meter) - (idle * load.Seconds)) * 1e6 / load.Sent;
    }

    private static double SecondsOfSystem(CpuMeter meter) =>
        meter.Stop(out _).Where(process => process.Key != CpuMeter.Generator).Sum(process => process.Value);
}
