using Ecom.Testing;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>Counts each start and each end of a delivery to some services.</summary>
internal sealed class Deliveries : IConsumeObserver, IDisposable
{
    private readonly List<ConnectHandle> _connections;
    private int _count;

    public Deliveries(IEnumerable<ServiceHost> services) => _connections =
    [
        .. services.SelectMany(service => service.Services.GetServices<IBusControl>())
            .Select(bus => bus.ConnectConsumeObserver(this)),
    ];

    public int Count => Volatile.Read(ref _count);

    public Task PreConsume<T>(ConsumeContext<T> context)
        where T : class => Task.FromResult(Interlocked.Increment(ref _count));

    public Task PostConsume<T>(ConsumeContext<T> context)
        where T : class => PreConsume(context);

    public Task ConsumeFault<T>(ConsumeContext<T> context, Exception exception)
        where T : class => PreConsume(context);

    public void Dispose() => _connections.ForEach(connection => connection.Disconnect());
}
