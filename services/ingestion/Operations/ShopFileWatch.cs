using Ecom.Hosting.Jobs;

namespace Ecom.Ingestion.Operations;

/// <summary>Wakes the publisher when the shop's file has changed, so that checking the file costs no query.</summary>
internal sealed class ShopFileWatch(ShopPublisher publisher, ILogger<ShopFileWatch> logger)
    : PollingCache("the shop's file", TimeSpan.FromSeconds(2), logger)
{
    protected override TimeSpan IdleInterval => TimeSpan.Zero;

    protected override Task RefreshAsync(CancellationToken cancellation) => publisher.CheckFileAsync(cancellation);
}
