using MassTransit;

namespace Ecom.Messaging.Failures;

/// <summary>Configures how MassTransit treats messages that were not handled.</summary>
internal static class FailureFilters
{
    /// <summary>
    /// Diverts messages that still fail after the in-memory retries, or that no consumer handles. This replaces
    /// MassTransit's error and skipped queues.
    /// </summary>
    public static void UseFailedMessages(this IReceiveEndpointConfigurator endpoint, FailedMessages failed)
    {
        endpoint.ConfigureError(pipe => pipe.UseFilter(new Failed(failed)));
        endpoint.ConfigureDeadLetter(pipe => pipe.UseFilter(new Unknown(failed)));
    }

    private sealed class Failed(FailedMessages failed) : IFilter<ExceptionReceiveContext>
    {
        public async Task Send(ExceptionReceiveContext context, IPipe<ExceptionReceiveContext> next)
        {
            if (!context.IsFaulted)
            {
                await context.NotifyFaulted(context.Exception);
            }

            await failed.DivertAsync(context, context.Exception);
            await next.Send(context);
        }

        public void Probe(ProbeContext context) => context.CreateFilterScope("failed");
    }

    private sealed class Unknown(FailedMessages failed) : IFilter<ReceiveContext>
    {
        public async Task Send(ReceiveContext context, IPipe<ReceiveContext> next)
        {
            await failed.DivertAsync(context, new UnknownMessageException());
            await next.Send(context);
        }

        public void Probe(ProbeContext context) => context.CreateFilterScope("unknown");
    }
}
