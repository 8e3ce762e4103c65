using System.Numerics.Tensors;
using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Forecasting;

namespace Ecom.Algorithms.Trees;

/// <summary>Takes in the products of a shop and learns one <see cref="DemandModel"/> from all of them.</summary>
/// <remarks>
/// <para>One model for all products, as those that won the M5 competition (Makridakis, Spiliotis and Assimakopoulos,
/// 2022): one product's past is too short to tell how a good week goes on.</para>
/// <para>An example is a product at an origin, a week apart; its label is what the next four weeks brought, against
/// what <see cref="ShopShare"/> expected. The trees minimise squares, so an example counts less the farther it was from
/// that: a bulk order would otherwise set what is expected of all like it. Cost: 100 trees, twice.</para>
/// </remarks>
public sealed class DemandLearning
{
    private const int Month = 28;
    private const int BetweenOrigins = 7;
    private const int ShortestHistory = 14;

    /// <summary>Days that a product must have been sold for to be an example.</summary>
    internal const int ShortestSeries = ShortestHistory + Month;

    private const int Year = 364;
    private const int FewestExamples = 5_000;

    // More examples take longer and add little: a larger shop is learnt from a sample of its products.
    private const int MostProducts = 4_000;

    // Days after which an example counts half, since shops change.
    private const double HalfLife = 120;

    // Examples that are nearer to what is expected count the same: of the mean, so much is chance.
    private const double LeastError = 0.6;

    private static readonly GradientBoostingOptions _options = new()
    {
        Trees = 100,
        LearningRate = 0.05,
        Leaves = 16,
        LeastRows = 100,
        Rows = 0.7,
        Columns = 0.7,
        Bins = 63,
    };

    // The first wins ties.
    private static readonly FadingMemory[] _memories = [new(28), new(14), new(56), new(112)];

    private readonly List<DemandHistory> _sample = [];
    private readonly Random _dice = new(1);
    private readonly NewProducts _newProducts = new();
    private readonly OrderSizes _sizes = new();
    private int _seen;

    /// <summary>Takes in one product, up to the last day that is known.</summary>
    public void Add(DemandHistory product)
    {
        ArgumentNullException.ThrowIfNull(product);
        ArgumentOutOfRangeException.ThrowIfNotEqual(product.Shop.Length, product.Units.Length, nameof(product));
        ArgumentOutOfRangeException.ThrowIfNotEqual(product.Orders.Length, product.Units.Length, nameof(product));
        _newProducts.Add(product.Kind, product.Units);
        _sizes.Add(product);
        if (product.Units.Length < ShortestSeries)
        {
            return;
        }

        // Reservoir sampling: every product has the same chance.
        if (++_seen <= MostProducts)
        {
            _sample.Add(product);
        }
        else if (_dice.Next(_seen) is < MostProducts and var place)
        {
            _sample[place] = product;
        }
    }

    /// <summary>Learns. No trees are kept if there is too little, or if simpler methods were better of late.</summary>
    /// <param name="judgedDays">Last days that back-tests forecast.</param>
    /// <param name="cancellation">Stops it before the first tree.</param>
    public DemandModel Fit(int judgedDays, CancellationToken cancellation = default)
    {
        if (_sizes.Fit() is not { } sizes)
        {
            return new DemandModel(_newProducts, _ => null);
        }

        if (TreesFor(sizes, judgedDays, cancellation) is var (all, before))
        {
            return new DemandModel(_newProducts, product => new BoostedMean(product, sizes, all, before));
        }

        // Tastes change within weeks in one shop, and hardly in a year in another.
        var memory = _memories.MinBy(one => _sample.Sum(product => ErrorOf(product, sizes, one)))!;
        return new DemandModel(_newProducts, product => new ShopShare(product, sizes, memory));
    }

    private (TreeEnsemble All, TreeEnsemble Before)? TreesFor(
        ShopOrderSize sizes, int judgedDays, CancellationToken cancellation)
    {
        Example[] all = [.. _sample.SelectMany(product => ExamplesOf(product, sizes))];
        Example[] known = [.. all.Where(example => example.Age >= judgedDays)];
        Example[] unknown = [.. all.Where(example => example.Age < judgedDays)];
        if (known.Length < FewestExamples || unknown.Length == 0)
        {
            return null;
        }

        double ErrorOf(Func<float[], double> expected) =>
            unknown.Sum(example => example.Unit * Math.Abs(example.Ratio - expected(example.Row)));

        var before = Fit(known, cancellation);
        var error = ErrorOf(row => Math.Max(0, before.Margin(row)));
        var isBetter = error < ErrorOf(_ => 1);
        foreach (var mean in DemandRow.PlainMeans)
        {
            isBetter &= error < ErrorOf(row => row[mean]);
        }

        return isBetter ? (Fit(all, cancellation), before) : null;
    }

    // Origins of the last year with four weeks after them, and the units a day of those weeks.
    private static IEnumerable<(int Age, int Days, double Sold)> OriginsOf(DemandHistory product)
    {
        for (var age = 0; age < Year && product.Units.Length - age >= ShortestSeries; age += BetweenOrigins)
        {
            var days = product.Units.Length - Month - age;
            yield return (age, days, TensorPrimitives.Average<double>(product.Units.AsSpan(days, Month)));
        }
    }

    private static double ErrorOf(DemandHistory product, ShopOrderSize sizes, FadingMemory memory)
    {
        var share = new ShopShare(product, sizes, memory);
        return OriginsOf(product).Sum(origin => Math.Abs(origin.Sold - share.Level(origin.Days)));
    }

    private static IEnumerable<Example> ExamplesOf(DemandHistory product, ShopOrderSize sizes)
    {
        var rows = new DemandRow(product, sizes);
        foreach (var (age, days, sold) in OriginsOf(product))
        {
            var row = new float[DemandRow.Width];
            if (rows.Fill(row, days) is > 0 and var unit)
            {
                yield return new Example(age, unit, sold / unit, row);
            }
        }
    }

    private static TreeEnsemble Fit(Example[] examples, CancellationToken cancellation)
    {
        var rows = new float[examples.Length * DemandRow.Width];
        foreach (var (at, example) in examples.Index())
        {
            example.Row.CopyTo(rows, at * DemandRow.Width);
        }

        return GradientBoosting.Fit(
            rows,
            DemandRow.Width,
            [.. examples.Select(example => (float)example.Ratio)],
            _options,
            [.. examples.Select(example => (float)example.Weight)],
            cancellation);
    }

    /// <param name="Age">Days since the four weeks that it tells of.</param>
    /// <param name="Unit">What was expected.</param>
    /// <param name="Ratio">What came, against it.</param>
    /// <param name="Row">What was known before.</param>
    private readonly record struct Example(int Age, double Unit, double Ratio, float[] Row)
    {
        public double Weight => Unit * Math.Pow(0.5, Age / HalfLife) / Math.Max(LeastError, Math.Abs(Ratio - 1));
    }
}
