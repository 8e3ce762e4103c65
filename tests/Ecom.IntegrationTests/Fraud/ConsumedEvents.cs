using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using MassTransit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Counts consumed views and orders, which leave no database row to wait for.</summary>
internal sealed class ConsumedEvents : IConsumeObserver
{
    private int _count;

    public int Count => Volatile.Read(ref _count);

    public Task PreConsume<T>(ConsumeContext<T> context)
        where T : class => Task.CompletedTask;

    public Task PostConsume<T>(ConsumeContext<T> context)
        where T : class
    {
        Interlocked.Add(ref _count, context.Message switch
        {
            InteractionsRecorded views => views.Interactions.Count,
            OrderPlaced => 1,
            _ => 0,
        });
        return Task.CompletedTask;
    }

    public Task ConsumeFault<T>(ConsumeContext<T> context, Exception exception)
        where T : class => Task.CompletedTask;
}
