using System.Numerics.Tensors;
using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Demand;
using Ecom.Algorithms.Trees;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Algorithms.Trees;

/// <summary>Trains one <see cref="DemandModel"/> from all products of a shop.</summary>
/// <remarks>
/// <para>
/// This is a global model, like the winners of the M5 competition (Makridakis, Spiliotis and Assimakopoulos, 2022),
/// because one product's history is too short to learn from.
/// </para>
/// <para>
/// An example is a product at a weekly origin. Its label is the ratio of the next four weeks' sales to the
/// <see cref="ShopShare"/> forecast. The trees minimise squared error, so examples far from that forecast are
/// down-weighted; otherwise one bulk order would dominate the prediction for similar products.
/// </para>
/// <para>
/// Price, promotion, holiday and category features (<see cref="OfferColumns"/>) help in some shops and add noise in
/// others, so trees with and without them are compared on held-out days. Cost: 300 trees.
/// </para>
/// </remarks>
public sealed class DemandModelTrainer
{
    private const int MinExamples = 5_000;

    // Shares of the shop's orders need this many products with this many orders in half a year.
    private const int MinSellers = 20;
    private const int MinOrders = 6;

    // More examples take longer and add little, so larger shops are sampled.
    private const int MaxProducts = 4_000;

    // Long histories fill the sample sooner, which bounds its memory. A day takes 40 bytes.
    private const int MaxDays = 1_600_000;

    // The relative improvement required to use the offer features. A smaller one may be noise.
    private const double MinImprovement = 0.02;

    private static readonly GradientBoostingOptions _options = new()
    {
        Trees = 100,
        LearningRate = 0.05,
        Leaves = 16,
        MinLeafRows = 100,
        Rows = 0.7,
        Columns = 0.7,
        Bins = 63,
    };

    // The first wins ties.
    private static readonly ExponentialDecay[] _memories = [new(28), new(14), new(56), new(112)];

    private readonly List<DemandHistory> _sample = [];
    private readonly Random _random = new(1);
    private readonly OfferColumns _offers = new();
    private int _sellers;
    private int _seen;
    private int _days;

    /// <summary>Adds a product's history up to the last known day.</summary>
    public void Add(DemandHistory product)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(product.Shop.Length, product.Units.Length, nameof(product));
        ArgumentOutOfRangeException.ThrowIfNotEqual(product.Orders.Length, product.Units.Length, nameof(product));
        if (product.Offers.Length > 0)
        {
            ArgumentOutOfRangeException.ThrowIfNotEqual(product.Offers.Length, product.Units.Length, nameof(product));
        }

        _offers.Add(product);
        _sellers += product.Orders.TakeLast(ExponentialDecay.Days).Sum() >= MinOrders ? 1 : 0;
        if (product.Units.Length < DemandExample.MinSeriesLength)
        {
            return;
        }

        // Reservoir sampling: every product has the same chance.
        if (++_seen <= MaxProducts && _days < MaxDays)
        {
            _sample.Add(product);
            _days += product.Units.Length;
        }
        else if (_random.Next(_seen) is var place && place < _sample.Count)
        {
            _sample[place] = product;
        }
    }

    /// <summary>Fits the model. Its methods are trained when they are first used.</summary>
    /// <param name="backtestDays">The number of most recent days that back-tests forecast.</param>
    /// <param name="policy">The terms on which the safety stock is calibrated, or null to leave it.</param>
    public DemandModel Fit(int backtestDays, StockPolicyOptions? policy = null)
    {
        // Tastes change within weeks in one shop, and hardly in a year in another.
        var memory = new Lazy<ExponentialDecay>(
            () => _memories.MinBy(one => _sample.Sum(product => ComputeError(product, one)))!);
        var trees = new Lazy<(DemandTrees All, DemandTrees Before)?>(() => FitTrees(backtestDays));
        return new DemandModel(GetMethod, _sample, policy);

        IForecaster? GetMethod(DemandHistory product, string method) => _sellers < MinSellers ? null : method switch
        {
            ShopShare.Method => new ShopShare(product, memory.Value),
            BoostedMean.Method when trees.Value is var (all, before) =>
                new BoostedMean(product, new DemandRow(product, _offers), all, before),
            _ => null,
        };
    }

    // Returns null if data is scarce or simpler methods did better.
    private (DemandTrees All, DemandTrees Before)? FitTrees(int backtestDays)
    {
        DemandExample[] all = [.. _sample.SelectMany(product => DemandExample.Create(product, _offers))];
        DemandExample[] known = [.. all.Where(example => example.Age >= backtestDays)];
        DemandExample[] unknown = [.. all.Where(example => example.Age < backtestDays)];
        if (known.Length < MinExamples || unknown.Length == 0)
        {
            return null;
        }

        double ComputeError(Func<float[], double> expected) =>
            unknown.Sum(example => example.Unit * Math.Abs(example.Ratio - expected(example.Row)));

        (TreeEnsemble Trees, double Error) Try(int width)
        {
            var trees = Fit(known, width);
            return (trees, ComputeError(row => Math.Max(0, trees.Margin(row.AsSpan(0, width)))));
        }

        var (plain, offered) = (Try(DemandRow.SalesWidth), Try(DemandRow.Width));
        var (before, error) = offered.Error < (1 - MinImprovement) * plain.Error ? offered : plain;
        var isBetter = error < ComputeError(_ => 1);
        foreach (var mean in DemandRow.PlainMeans)
        {
            isBetter &= error < ComputeError(row => row[mean]);
        }

        return !isBetter ? null : (
            DemandTrees.Calibrate(Fit(all, before.Features), all),
            DemandTrees.Calibrate(before, known));
    }

    private static double ComputeError(DemandHistory product, ExponentialDecay memory)
    {
        var share = new ShopShare(product, memory);
        return DemandExample.GetOrigins(product).Sum(origin => Math.Abs(origin.Sold - share.Level(origin.Days)));
    }

    private static TreeEnsemble Fit(DemandExample[] examples, int width)
    {
        var rows = new float[examples.Length * width];
        foreach (var (at, example) in examples.Index())
        {
            Array.Copy(example.Row, 0, rows, at * width, width);
        }

        return GradientBoosting.Fit(
            rows,
            width,
            [.. examples.Select(example => (float)example.Ratio)],
            _options,
            [.. examples.Select(example => (float)example.Weight)],
            CancellationToken.None);
    }
}

/// <summary>A training example: a product at an origin, and its sales in the following four weeks.</summary>
/// <param name="Age">The days since the end of the four weeks.</param>
/// <param name="Unit">The baseline forecast.</param>
/// <param name="Ratio">The actual sales divided by the baseline.</param>
/// <param name="Row">The features at the origin.</param>
internal readonly record struct DemandExample(int Age, double Unit, double Ratio, float[] Row)
{
    private const int Month = 28;
    private const int OriginSpacing = 7;
    private const int MinHistoryDays = 14;

    /// <summary>The minimum number of days of sales for a product to yield an example.</summary>
    public const int MinSeriesLength = MinHistoryDays + Month;

    private const int Year = 364;

    // The weight of an example halves after this many days, because shops change.
    private const double HalfLife = 120;

    // Examples with a smaller relative error get equal weight, because that much is noise.
    private const double MinError = 0.6;

    public double Weight => Unit * Math.Pow(0.5, Age / HalfLife) / Math.Max(MinError, Math.Abs(Ratio - 1));

    // Returns the past year's origins that have four weeks after them, with the mean daily units of those weeks.
    public static IEnumerable<(int Age, int Days, double Sold)> GetOrigins(DemandHistory product)
    {
        for (var age = 0; age < Year && product.Units.Length - age >= MinSeriesLength; age += OriginSpacing)
        {
            var days = product.Units.Length - Month - age;
            yield return (age, days, TensorPrimitives.Average<double>(product.Units.AsSpan(days, Month)));
        }
    }

    /// <summary>The examples of a product, the newest first.</summary>
    public static IEnumerable<DemandExample> Create(DemandHistory product, OfferColumns offers)
    {
        var rows = new DemandRow(product, offers);
        foreach (var (age, days, sold) in GetOrigins(product))
        {
            var row = new float[DemandRow.Width];
            if (rows.Fill(row, days) is > 0 and var unit)
            {
                yield return new DemandExample(age, unit, sold / unit, row);
            }
        }
    }
}
