using Ecom.Algorithms.Classification;

namespace Ecom.Algorithms.Customers;

/// <summary>Predicts a customer's purchases within a horizon, trained on all customers' orders and visits.</summary>
/// <remarks>
/// The purchase log-odds are the mean of a logistic regression and boosted trees. A buyer's spend is log-normal around
/// the prediction of a second ensemble. Both are adjusted for the season. Immutable and thread-safe; scoring takes
/// microseconds and needs no library.
/// </remarks>
public sealed class CustomerModel
{
    private const string Format = "customer-model-1";

    /// <summary>The prediction horizon in days.</summary>
    public required int Days { get; init; }

    /// <summary>Log-odds that a customer buys, in an ordinary season.</summary>
    public required LogisticTerms BuyingTerms { get; init; }

    /// <summary>The same log-odds from trees. The two are averaged.</summary>
    public required TreeEnsemble BuyingTrees { get; init; }

    /// <summary>The logarithm of what a buyer spends.</summary>
    public required TreeEnsemble Spending { get; init; }

    /// <summary>Standard deviation of that logarithm.</summary>
    public required double Spread { get; init; }

    /// <summary>The ratio of the mean spend to the exponential of the predicted log spend.</summary>
    public required double MeanFactor { get; init; }

    /// <summary>The shop's expected activity in the horizon, relative to the training period.</summary>
    public required double Season { get; init; }

    /// <summary>The number of <see cref="CustomerRow"/> features that the model was trained on.</summary>
    public int Width => BuyingTerms.Features;

    /// <summary>Predicts a customer's purchases.</summary>
    /// <param name="orders">The customer's orders, in chronological order.</param>
    /// <param name="visits">Their visits, in any order.</param>
    /// <param name="nowMs">The start of the horizon, in Unix milliseconds. Later data is ignored.</param>
    /// <returns>Null before the first order.</returns>
    public CustomerForecast? Score(
        ReadOnlySpan<CustomerOrder> orders, ReadOnlySpan<CustomerVisit> visits, long nowMs)
    {
        var width = Width;
        Span<float> row = stackalloc float[width];
        if (!CustomerRow.Fill(row, orders, visits, nowMs))
        {
            return null;
        }

        Span<double> terms = stackalloc double[width];
        Span<double> trees = stackalloc double[width];
        var margin = (BuyingTerms.Explain(row, terms) + BuyingTrees.Explain(row, trees)) / 2;
        var (buys, ofBuyer) = Expect(margin, Spending.Margin(row));
        for (var at = 0; at < width; at++)
        {
            terms[at] = (terms[at] + trees[at]) / 2;
        }

        return new CustomerForecast(buys, buys * ofBuyer * MeanFactor, SelectReasons(row, terms));
    }

    /// <summary>
    /// Returns the purchase probability and mean spend without the explanations, which take most of the time.
    /// </summary>
    /// <param name="row">A row written by <see cref="CustomerRow.Fill"/>.</param>
    public (double Buys, double MeanSpend) Estimate(ReadOnlySpan<float> row)
    {
        var (buys, ofBuyer) = Expect((BuyingTerms.Margin(row) + BuyingTrees.Margin(row)) / 2, Spending.Margin(row));
        return (buys, buys * ofBuyer * MeanFactor);
    }

    /// <summary>Returns only the purchase probability, which takes half the time.</summary>
    /// <param name="row">A row written by <see cref="CustomerRow.Fill"/>.</param>
    public double EstimateBuys(ReadOnlySpan<float> row) =>
        Expect((BuyingTerms.Margin(row) + BuyingTrees.Margin(row)) / 2, logSpend: 0).Buys;

    /// <summary>The model as bytes, for <see cref="FromBytes"/>.</summary>
    public byte[] ToBytes()
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(Format);
        writer.Write(Days);
        writer.Write(Spread);
        writer.Write(MeanFactor);
        writer.Write(Season);
        BuyingTerms.Write(writer);
        BuyingTrees.Write(writer);
        Spending.Write(writer);
        writer.Flush();
        return bytes.ToArray();
    }

    /// <summary>Restores a model from the output of <see cref="ToBytes"/>.</summary>
    /// <exception cref="InvalidDataException">The data has a different format or is truncated.</exception>
    public static CustomerModel FromBytes(byte[] bytes)
    {
        using var reader = new BinaryReader(new MemoryStream(bytes));
        try
        {
            if (reader.ReadString() != Format)
            {
                throw new InvalidDataException("This is not a customer model.");
            }

            var (days, spread, meanFactor, season) =
                (reader.ReadInt32(), reader.ReadDouble(), reader.ReadDouble(), reader.ReadDouble());
            var model = new CustomerModel
            {
                Days = days,
                Spread = spread,
                MeanFactor = meanFactor,
                Season = season,
                BuyingTerms = LogisticTerms.Read(reader),
                BuyingTrees = TreeEnsemble.Read(reader),
                Spending = TreeEnsemble.Read(reader),
            };
            var width = model.Width;
            var isKnownWidth = width == CustomerRow.Names.Count || width == CustomerRow.OrderFeatureCount;
            var treesFit = model.BuyingTrees.Features == width && model.Spending.Features == width;
            var isInRange = days > 0 && spread >= 0 && meanFactor > 0 && season > 0;
            return isKnownWidth && treesFit && isInRange
                ? model : throw new InvalidDataException("The customer model has different features.");
        }
        catch (Exception error) when (error is EndOfStreamException or FormatException)
        {
            throw new InvalidDataException("This customer model is incomplete.", error);
        }
    }

    // A busier season brings more buyers, and more orders of each.
    private (double Buys, double OfBuyer) Expect(double margin, double logSpend)
    {
        var usual = 1 / (1 + Math.Exp(-margin));
        var buys = 1 - Math.Pow(1 - usual, Season);
        return (buys, Math.Exp(logSpend) * Season * usual / buys);
    }

    /// <summary>Returns the total contribution of each subject, strongest first.</summary>
    private static CustomerReason[] SelectReasons(ReadOnlySpan<float> row, ReadOnlySpan<double> contributions)
    {
        var reasons = new Dictionary<int, CustomerReason>();
        for (var at = 0; at < row.Length; at++)
        {
            var subject = CustomerRow.GetSubject(at, row);
            var weight = reasons.GetValueOrDefault(subject).Weight + contributions[at];
            reasons[subject] = new CustomerReason(CustomerRow.Names[subject], Math.Exp(row[subject]) - 1, weight);
        }

        return [.. reasons.Values.OrderByDescending(reason => Math.Abs(reason.Weight))];
    }
}

/// <summary>A customer's predicted behaviour within the model's horizon.</summary>
/// <param name="Buys">The probability that they order.</param>
/// <param name="MeanSpend">The expected spend. Use it for totals over customers.</param>
/// <param name="WhyBuys">The strongest contributions to <paramref name="Buys"/>, in descending order.</param>
public sealed record CustomerForecast(double Buys, double MeanSpend, IReadOnlyList<CustomerReason> WhyBuys);

/// <summary>One feature's contribution to a customer prediction.</summary>
/// <param name="Name">The feature name, one of <see cref="CustomerRow.Names"/>.</param>
/// <param name="Value">The customer's value of the feature.</param>
/// <param name="Weight">The contribution to the log-odds, relative to an average customer.</param>
public readonly record struct CustomerReason(string Name, double Value, double Weight);
