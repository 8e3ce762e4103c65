using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults.Jobs;

namespace Ecom.Forecasting.Jobs;

/// <summary>Subtracts sales from the stock, for shops that do not report stock after each sale.</summary>
internal sealed class StockJob(StockStore stock, Leases leases, ILogger<StockJob> logger)
    : LeasedJob("stock", TimeSpan.FromMinutes(1), leases, logger)
{
    protected override Task RunAsync(CancellationToken cancellation) => stock.FollowSalesAsync(cancellation);
}
