using Ecom.Forecasting.PlanFiles;
using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults;

namespace Ecom.Forecasting.Endpoints;

/// <summary>Imports planned list prices from a file with one price per line.</summary>
internal sealed class PriceFile(PlanFile file, PriceStore prices, Shop shop, TimeProvider clock)
{
    /// <summary>Saves the valid lines and rejects the others.</summary>
    /// <param name="by">The client name of the API key.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task SaveAsync(string by, CancellationToken cancellation)
    {
        var digits = shop.MinorDigits;
        var sent = file.Read(line => (
            Id: line.NeededText("productId"),
            Day: line.NeededDay("firstDay"),
            Price: new PriceRequest { Price = line.NeededMoney("price", digits) })).ToArray();
        var known = await prices.ReadAsync([.. sent.Select(one => one.Value.Id).Distinct()], cancellation);
        var (right, now) = (new List<PlannedPrice>(), clock.GetUtcNow());
        foreach (var (line, (id, day, price)) in sent)
        {
            if (price.ProblemOf(known.GetValueOrDefault(id), day, shop.DayOf(now)) is var (field, problem))
            {
                file.Refuse(line, field, problem);
            }
            else
            {
                right.Add(price.As(id, day, by, now));
            }
        }

        await prices.PlanAsync(right, cancellation);
    }
}
