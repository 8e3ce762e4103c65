using Ecom.Forecasting.Sales;

namespace Ecom.Forecasting.Histories;

/// <summary>Keeps the daily sales that one pass has read for the next passes over the same days.</summary>
internal sealed class SalesCache
{
    // A day with sales takes 20 bytes. The rest of a larger shop is read again.
    private const int MaxDays = 6_000_000;

    private readonly Dictionary<string, IReadOnlyList<ProductSales>> _batches = [];
    private long _days;

    public async Task<IReadOnlyList<ProductSales>> GetAsync(string[] ids, Func<Task<IReadOnlyList<ProductSales>>> read)
    {
        var key = string.Join('\0', ids);
        if (!_batches.TryGetValue(key, out var batch))
        {
            batch = await read();
            _days += batch.Sum(product => product.Days.Length);
            if (_days <= MaxDays)
            {
                _batches[key] = batch;
            }
        }

        return batch;
    }
}
