using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Customers;
using Ecom.Algorithms.Trees;

namespace Ecom.Training.Trainers;

/// <summary>How well a model tells who ordered again after a cut, and for how much.</summary>
internal static class PurchasesTest
{
    // Without a model the latest come first.
    public static Dictionary<string, double> Measure(CustomerModel? model, CustomerPast[] customers, long cut)
    {
        var known = customers.Where(past => past.Orders[0].AtMs < cut).ToArray();
        var predicted = Array.ConvertAll<CustomerPast, (double Buys, double Spends)>(known, past =>
        {
            var last = (double)past.Orders.Last(order => order.AtMs < cut).AtMs;
            return model?.Score(past.Orders, past.Visits, cut) is { } outlook
                ? (outlook.Buys, outlook.MeanSpend) : (last, last);
        });
        double[] scores = Array.ConvertAll(predicted, one => one.Buys);
        bool[] came = Array.ConvertAll(known, past => past.Orders[^1].AtMs >= cut);
        if (came.Distinct().Count() < 2)
        {
            throw new CustomerDataException("Of the customers known 30 days ago all ordered since, or none did.");
        }

        var metrics = new Dictionary<string, double>
        {
            ["auc"] = BinaryMetrics.Auc(scores, came),
            ["ap"] = BinaryMetrics.AveragePrecision(scores, came),
            ["customers"] = known.Length,
            ["ordered"] = came.Average(one => one ? 1.0 : 0),
            ["moneyOfBestTenth"] = MoneyOfBestTenth(known, predicted, cut),
        };
        if (model is not null)
        {
            metrics["expected"] = scores.Average();
        }

        return metrics;
    }

    // Share of all money since the cut that came from the tenth who are expected to spend most; a tenth by chance.
    private static double MoneyOfBestTenth(
        CustomerPast[] known, (double Buys, double Spends)[] predicted, long cut)
    {
        var spent = Array.ConvertAll(
            known, past => past.Orders.Where(order => order.AtMs >= cut).Sum(order => order.Value));
        var all = spent.Sum();
        return all == 0 ? 0 : spent.Zip(predicted)
            .OrderByDescending(one => one.Second.Spends).Take(known.Length / 10).Sum(one => one.First) / all;
    }
}
