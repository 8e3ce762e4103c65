using System.Text.Json;
using Ecom.Api.Ingestion;
using Ecom.Import.Reading;

namespace Ecom.Cli.Import;

/// <summary>Announces the orders that the shop will hold back, because it has no rate for their currency.</summary>
internal static class MissingRates
{
    public static async Task AnnounceAsync(History history, IngestionTarget target, CancellationToken cancellation)
    {
        var json = await target.TryGetAsync("v1/shop", TimeSpan.FromSeconds(10), cancellation);
        if (json.Deserialize<ShopDescription>(JsonSerializerOptions.Web) is not { } shop
            || history.Figures.Currencies.All(one => one.Key is "" || one.Key == shop.BaseCurrency))
        {
            return;
        }

        foreach (var item in history.Events.Where(item => item.IsOrderEvent))
        {
            var day = DateOnly.FromDateTime(item.At.UtcDateTime);
            if (JsonElement.Parse(item.Json.Span).GetProperty("properties").TryGetProperty("currency", out var stated)
                && stated.GetString() is var currency && currency != shop.BaseCurrency
                && !shop.Rates.Any(rate => rate.Currency == currency && rate.From <= day))
            {
                foreach (var row in item.Rows)
                {
                    history.Rejected.Add(row.Table, row.Line, $"no_rate: the shop has no exchange rate for {currency}");
                }
            }
        }
    }
}
