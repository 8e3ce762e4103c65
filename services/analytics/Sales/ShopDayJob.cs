using Ecom.Storage.Jobs;

namespace Ecom.Analytics.Sales;

/// <summary>Applies a change of the shop's time zone.</summary>
internal sealed class ShopDayJob(ShopDayStore days, Leases leases, ILogger<ShopDayJob> logger)
    : LeasedJob("shop-days", TimeSpan.FromSeconds(10), leases, logger)
{
    public override IReadOnlyList<string> Tables => ["shared_settings"];

    protected override Task RunAsync(CancellationToken cancellation) => days.UpdateAsync(cancellation);
}
