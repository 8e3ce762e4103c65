using System.Text;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Messaging.Pages;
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
        Interlocked.Add(ref _count, CountEvents(context.Message));
        return Task.CompletedTask;
    }

    public Task ConsumeFault<T>(ConsumeContext<T> context, Exception exception)
        where T : class => Task.CompletedTask;

    private static int CountEvents(object message) => message switch
    {
        InteractionsRecorded views => views.Interactions.Count,
        OrderPlaced => 1,
        Page page => page.Items.Sum(item => CountEvents(Outbox.Deserialize(
            Encoding.UTF8.GetBytes(item.Message.GetRawText()),
            typeof(OrderPlaced).Assembly.GetType(item.Exchange.Replace(':', '.'))!))),
        _ => 0,
    };
}
