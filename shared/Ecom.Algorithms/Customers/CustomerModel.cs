using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Numerics;

namespace Ecom.Algorithms.Customers;

/// <summary>What a customer does within a number of days, learnt from the orders and visits of all.</summary>
/// <remarks>
/// Whether they buy is the mean of a logistic regression and boosted trees; what they then spend is log-normal around
/// what other trees expect. Both follow the season. Immutable and thread-safe; a score takes microseconds and needs no
/// library.
/// </remarks>
public sealed class CustomerModel
{
    private const string Format = "customer-model-1";

    private const int Reasons = 3;

    /// <summary>For so many days it answers.</summary>
    public required int Days { get; init; }

    /// <summary>Log-odds that a customer buys, in an ordinary season.</summary>
    public required LogisticTerms BuyingTerms { get; init; }

    /// <summary>The same from trees; the mean of both counts.</summary>
    public required TreeEnsemble BuyingTrees { get; init; }

    /// <summary>The logarithm of what a buyer spends.</summary>
    public required TreeEnsemble Spending { get; init; }

    /// <summary>Standard deviation of that logarithm.</summary>
    public required double Spread { get; init; }

    /// <summary>Mean spend against e to the expected logarithm.</summary>
    public required double MeanFactor { get; init; }

    /// <summary>How much busier the shop is in the days ahead than in those learnt from.</summary>
    public required double Season { get; init; }

    /// <summary>Values of a row of <see cref="CustomerRow"/> that it was learnt from.</summary>
    public int Width => BuyingTerms.Features;

    /// <summary>Tells what a customer will do.</summary>
    /// <param name="orders">Their orders in the order of time.</param>
    /// <param name="visits">Their visits, in any order.</param>
    /// <param name="nowMs">From when on, milliseconds since 1970; what is later has no part.</param>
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
        Span<double> spending = stackalloc double[width];
        var margin = (BuyingTerms.Explain(row, terms) + BuyingTrees.Explain(row, trees)) / 2;
        var logSpend = Spending.Explain(row, spending);
        var (usual, buys, ofBuyer) = Expect(margin, logSpend);
        for (var at = 0; at < width; at++)
        {
            terms[at] = (terms[at] + trees[at]) / 2;
            // The logarithm of the mean spend changes by that of the probability and by that of a buyer's spend.
            spending[at] += (1 - usual) * terms[at];
        }

        return new CustomerForecast(
            buys,
            buys <= 0.5 ? 0 : ofBuyer * Math.Exp(Spread * NormalDistribution.Quantile(1 - (0.5 / buys))),
            buys * ofBuyer * MeanFactor,
            SelectReasons(row, terms),
            SelectReasons(row, spending));
    }

    /// <summary>Probability to buy and mean spend, without the reasons, which take most of the time.</summary>
    /// <param name="row">What <see cref="CustomerRow.Fill"/> made.</param>
    public (double Buys, double MeanSpend) Estimate(ReadOnlySpan<float> row)
    {
        var (_, buys, ofBuyer) = Expect((BuyingTerms.Margin(row) + BuyingTrees.Margin(row)) / 2, Spending.Margin(row));
        return (buys, buys * ofBuyer * MeanFactor);
    }

    /// <summary>Probability to buy alone, for half the time.</summary>
    /// <param name="row">What <see cref="CustomerRow.Fill"/> made.</param>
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

    /// <summary>Restores what <see cref="ToBytes"/> gave.</summary>
    /// <exception cref="InvalidDataException">It is something else, or was cut off.</exception>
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
            return (width == CustomerRow.Names.Count || width == CustomerRow.OfOrders)
                && model.BuyingTrees.Features == width && model.Spending.Features == width
                && days > 0 && spread >= 0 && meanFactor > 0 && season > 0
                    ? model : throw new InvalidDataException("This is a customer model of other features.");
        }
        catch (Exception broken) when (broken is EndOfStreamException or FormatException)
        {
            throw new InvalidDataException("This customer model is incomplete.", broken);
        }
    }

    // A busier season brings more buyers, and more orders of each.
    private (double Usual, double Buys, double OfBuyer) Expect(double margin, double logSpend)
    {
        var usual = 1 / (1 + Math.Exp(-margin));
        var buys = 1 - Math.Pow(1 - usual, Season);
        return (usual, buys, Math.Exp(logSpend) * Season * usual / buys);
    }

    /// <summary>The strongest first; values that say nearly the same count as one.</summary>
    private static CustomerReason[] SelectReasons(ReadOnlySpan<float> row, ReadOnlySpan<double> contributions)
    {
        Span<double> weights = stackalloc double[row.Length];
        weights.Clear();
        for (var at = 0; at < row.Length; at++)
        {
            weights[CustomerRow.ReasonOf[at]] += contributions[at];
        }

        var reasons = new CustomerReason[Reasons];
        for (var rank = 0; rank < Reasons; rank++)
        {
            var most = 0;
            for (var at = 1; at < weights.Length; at++)
            {
                most = Math.Abs(weights[at]) > Math.Abs(weights[most]) ? at : most;
            }

            reasons[rank] = new CustomerReason(CustomerRow.Names[most], Math.Exp(row[most]) - 1, weights[most]);
            weights[most] = 0;
        }

        return reasons;
    }
}

/// <summary>What a customer will do within the days of the model.</summary>
/// <param name="Buys">The probability that they order.</param>
/// <param name="MedianSpend">They spend as likely more as less; 0 if they more likely buy nothing.</param>
/// <param name="MeanSpend">What customers like them spend in the mean: take it for sums over customers.</param>
/// <param name="WhyBuys">What weighs most in <paramref name="Buys"/>, the heaviest first.</param>
/// <param name="WhySpend">What weighs most in <paramref name="MeanSpend"/>, the heaviest first.</param>
public sealed record CustomerForecast(
    double Buys,
    double MedianSpend,
    double MeanSpend,
    IReadOnlyList<CustomerReason> WhyBuys,
    IReadOnlyList<CustomerReason> WhySpend);

/// <summary>Something about a customer that speaks for or against.</summary>
/// <param name="Name">What, one of <see cref="CustomerRow.Names"/>.</param>
/// <param name="Value">Their value of it.</param>
/// <param name="Weight">What it adds to the log-odds, or to the logarithm of the spend, of an ordinary customer.
/// </param>
public readonly record struct CustomerReason(string Name, double Value, double Weight);
