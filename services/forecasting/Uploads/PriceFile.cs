using Ecom.Forecasting.Advice;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sheets;
using Ecom.Shops;

namespace Ecom.Forecasting.Uploads;

/// <summary>Imports past and planned list prices from a file with one price per line.</summary>
internal sealed class PriceFile(PlanFile file, PriceStore prices, Shop shop, TimeProvider clock)
{
    /// <summary>Saves the valid lines and rejects the others.</summary>
    /// <param name="by">The person or API key.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task SaveAsync(string by, CancellationToken cancellation)
    {
        var digits = shop.MinorDigits;
        var sent = file.ReadUnique(line => (
            Id: line.RequiredText("productId"),
            Day: line.RequiredDay("firstDay"),
            Price: new PriceRequest { Price = line.RequiredMoney("price", digits) }),
            one => $"{one.Id} on {one.Day:yyyy-MM-dd}").ToArray();
        var known = await prices.ReadAsync([.. sent.Select(one => one.Value.Id).Distinct()], cancellation);
        var (valid, now) = (new List<PlannedPrice>(), clock.GetUtcNow());
        var today = shop.GetDay(now);
        foreach (var (line, (id, day, price)) in sent)
        {
            var product = known.GetValueOrDefault(id);
            var invalid = day < today ? price.ValidatePast(product, day, today) : price.Validate(product, day, today);
            if (invalid is var (field, problem))
            {
                file.Reject(line, field, problem);
            }
            else
            {
                valid.Add(price.ToPlannedPrice(id, day, by, now));
                var before = known[id].Planned.FirstOrDefault(one => one.FirstDay == day)?.Price
                    ?? known[id].Changes.FirstOrDefault(one => one.IsEntered && one.Day == day)?.Price;
                file.Saved(line, $"{id} on {day:yyyy-MM-dd}", before, price.Price);
            }
        }

        await prices.SavePastAsync(valid.Where(price => price.FirstDay < today), cancellation);
        await prices.PlanAsync(valid.Where(price => price.FirstDay >= today), cancellation);
    }
}
