using Ecom.Shops;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Stats;

/// <summary>Stores the shop's currency, with which the SQL views convert amounts to major units.</summary>
internal sealed class ShopCurrencyWriter(
    NpgsqlDataSource database, Shop shop, Leases leases, ILogger<ShopCurrencyWriter> logger)
    : LeasedJob("shop-currency", TimeSpan.FromSeconds(30), leases, logger)
{
    protected override Task RunAsync(CancellationToken cancellation) => database.ExecuteAsync(
        """
        update shop_currency set currency = @BaseCurrency, minor_unit = round(0.1 ^ @MinorDigits, @MinorDigits)
        where currency is distinct from @BaseCurrency
        """,
        new { shop.BaseCurrency, shop.MinorDigits },
        cancellation);
}
