using Ecom.Api.Forecasting;
using Ecom.Forecasting.Advice;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>Counts a real shop's price advice on its last day and whole years before, at an assumed margin.</summary>
internal sealed class AdviceCounts(ShopDemand shop)
{
    private const double Margin = 0.3;
    private const int Year = 364;

    public async Task<EvaluationResult> RunAsync(CancellationToken cancellation)
    {
        var rows = new List<EvaluatedModel>();
        for (var days = shop.Days; days >= Math.Min(shop.Days, Year); days -= Year)
        {
            rows.Add(await CountAsync(days, cancellation));
        }

        return new EvaluationResult($"{shop.Name}: advice at a margin of {Margin:0%}", "default rules", rows);
    }

    private async Task<EvaluatedModel> CountAsync(int days, CancellationToken cancellation)
    {
        var (served, origin) = (new ServedForecasts(shop, 1, cancellation), shop.FirstDay.AddDays(days - 1));
        var (prices, _) = served.LearnPrices(origin);
        var offers = CategoryTests.Assign(
        [
            .. from one in shop.Products.Zip(await served.ForecastAsync(days))
               let product = prices[one.First.Id]
               let forecast = one.Second
               where product.Price > 0
               select new Offer
               {
                   Variants = [product],
                   Cost = (long)Math.Round((1 - Margin) * product.Price!.Value),
                   Units = forecast?.Point.Take(Offer.Days).Sum() ?? 0,
                   LaterUnits = forecast?.Outlook?.Sum(Offer.Days, Offer.Days),
                   Elasticity = forecast?.Elasticity,
                   Deviation = forecast?.ElasticityDeviation ?? 0,
                   OwnShare = forecast?.ElasticityOwnShare ?? 0,
               },
        ]);
        var advice = offers.ToLookup(offer => new PriceAdvisor(offer).Advise().Action);
        var counts = PriceAdvice.Actions.ToDictionary(action => action, action => (double)advice[action].Count());
        counts["with one price"] = offers.Count(offer => offer.IsUntried);
        return new EvaluatedModel($"{origin:O}", counts, 0, 0, 0);
    }
}
