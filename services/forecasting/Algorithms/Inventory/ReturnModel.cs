using System.Numerics.Tensors;

namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>Estimates how many sold units come back, when, and how many of those can be sold again.</summary>
/// <remarks>
/// Returns after a delay are compared only with the sales that are at least that old, so recent sales do not lower the
/// rate. Each estimate starts from that of the level above: shop, category, group and product.
/// </remarks>
/// <param name="Rate">The share of sold units that comes back.</param>
/// <param name="ResaleShare">The share of returned units that can be sold again.</param>
/// <param name="Delays">The share of returns on the day of the sale and on each later one.</param>
/// <param name="RateVariance">The squared relative error of the rate.</param>
public sealed record ReturnModel(double Rate, double ResaleShare, double[] Delays, double RateVariance)
{
    /// <summary>The days of sales from which the model learns.</summary>
    public const int HistoryDays = 365;

    /// <summary>The longest delay in days. Later returns count as if they had this delay.</summary>
    public const int MaxDelay = 90;

    // A plan must still buy something if every sale so far came back.
    private const double MaxRate = 0.9;

    // However many sales there are, the rate is assumed to move by a tenth.
    private const double DriftVariance = 0.01;

    // The level above counts as this many sold units, or as this many returns. Variants differ less than products.
    private const double PriorSales = 30;
    private const double PriorVariantSales = 100;
    private const double PriorReturns = 10;

    // The delay if no refund names its order.
    private const int AssumedDelay = 14;

    /// <summary>The model of a product that never comes back.</summary>
    public static ReturnModel None { get; } = new(0, 1, [], 0);

    /// <summary>The mean number of days from a sale to its return.</summary>
    public double MeanDelay => Delays.Select((share, days) => share * days).Sum();

    /// <summary>Returns each product's model by its id.</summary>
    public static Dictionary<string, ReturnModel> Learn(IReadOnlyCollection<ReturnHistory> products)
    {
        var models = products.ToDictionary(product => product.ProductId, _ => None);
        ReturnHistory[] trusted = [.. products.Where(product => !product.IsContradictory)];
        var shop = LearnShop(ReturnHistory.Sum(trusted));
        foreach (var category in trusted.Where(_ => shop.Rate > 0).GroupBy(product => product.Category))
        {
            var groups = category.ToLookup(product => product.Group ?? product.ProductId);

            // A level with one member would count the same sales twice.
            var ofCategory = groups.Count > 1 ? shop.Update(ReturnHistory.Sum(category), PriorSales) : shop;
            foreach (var group in groups)
            {
                var ofGroup = ofCategory.Update(ReturnHistory.Sum(group), PriorSales);
                var hasVariants = group.Skip(1).Any();
                foreach (var product in group)
                {
                    models[product.ProductId] = hasVariants ? ofGroup.Update(product, PriorVariantSales) : ofGroup;
                }
            }
        }

        return models;
    }

    /// <summary>Returns the outlook from the day after a history's last.</summary>
    public ReturnOutlook GetOutlook(ReturnHistory history)
    {
        var days = Delays.AsSpan().LastIndexOfAnyExcept(0) + 1;
        var shares = Array.ConvertAll(Delays[..days], share => share * Rate * ResaleShare);
        var due = new double[Math.Max(0, days - 1)];
        for (var day = 0; day < due.Length; day++)
        {
            due[day] = TensorPrimitives.Dot<double>(shares.AsSpan(day + 1), history.Sales.AsSpan(0, due.Length - day));
        }

        return new ReturnOutlook(shares, due, RateVariance);
    }

    private static ReturnModel LearnShop(ReturnHistory shop)
    {
        double[] delays = [.. shop.Returns.Zip(shop.GetExposure(), (returned, sold) => returned / (sold + PriorSales))];
        delays[AssumedDelay] += delays.Sum() > 0 ? 0 : 1;
        return shop.Returned > 0
            ? new ReturnModel(0, shop.Resaleable / shop.Returned, Normalise(delays), 0).Update(shop, PriorSales)
            : None;
    }

    private ReturnModel Update(ReturnHistory history, double priorSales)
    {
        var exposure = history.GetExposure();
        var roughRate = GetRate(Delays);
        var delays = Normalise([.. Delays.Select((prior, delay) =>
            (history.Returns[delay] + (PriorReturns * prior)) / ((roughRate * exposure[delay]) + PriorReturns))]);
        var rate = GetRate(delays);
        var resaleShare = (history.Resaleable + (PriorReturns * ResaleShare)) / (history.Returned + PriorReturns);
        return new ReturnModel(rate, resaleShare, delays, DriftVariance + ((1 - rate) / (rate * GetDueSales(delays))));

        double GetDueSales(double[] shares) => TensorPrimitives.Dot<double>(shares, exposure) + priorSales;

        double GetRate(double[] shares) =>
            Math.Min(MaxRate, (history.Returned + (priorSales * Rate)) / GetDueSales(shares));
    }

    private static double[] Normalise(double[] weights)
    {
        TensorPrimitives.Divide(weights, weights.Sum(), weights);
        return weights;
    }
}
