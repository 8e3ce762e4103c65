using Ecom.Storage.Jobs;

namespace Ecom.Forecasting.Sales;

/// <summary>Subtracts sales from the stock, for shops that do not report stock after each sale.</summary>
internal sealed class StockJob(StockStore stock, Leases leases, ILogger<StockJob> logger)
    : LeasedJob("stock", TimeSpan.FromMinutes(1), leases, logger)
{
    protected override Task RunAsync(CancellationToken cancellation) => stock.SubtractSalesAsync(cancellation);
}
