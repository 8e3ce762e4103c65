using Ecom.Cli.Infrastructure;

namespace Ecom.Lab.Bench;

/// <summary>Processor time that all processes of a system take for one request.</summary>
/// <param name="instance">The system.</param>
/// <param name="lanes">Requests under way at most.</param>
internal sealed class CostMeter(InstanceDirectory instance, int lanes)
{
    // What was just compiled costs less from then on.
    private static readonly TimeSpan _warmUp = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _duration = TimeSpan.FromSeconds(8);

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
