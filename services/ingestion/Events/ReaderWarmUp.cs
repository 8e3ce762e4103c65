using System.Text;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Events;

/// <summary>
/// Reads sample events without storing them, so that the code is compiled before the first real event.
/// </summary>
internal static class ReaderWarmUp
{
    private static readonly string[] _names = ["Product Viewed", "Order Completed", "Payment Attempted"];

    public static Task RunAsync(IServiceProvider services, CancellationToken cancellation)
    {
        var reader = services.GetRequiredService<EventReader>();
        var receipt = new Receipt("warm-up", services.GetRequiredService<TimeProvider>().GetUtcNow());
        foreach (var name in _names)
        {
            cancellation.ThrowIfCancellationRequested();
            var json = $$"""
                {"type": "track", "event": "{{name}}", "userId": "u",
                 "context": {"ip": "192.0.2.1", "userAgent": "Mozilla/5.0"},
                 "properties": {"product_id": "p", "order_id": "o", "payment_id": "p", "amount": 1,
                                "products": [{"product_id": "p", "price": 1}]} }
                """;
            _ = reader.Read(Encoding.UTF8.GetBytes(json), receipt);
        }

        return Task.CompletedTask;
    }
}
