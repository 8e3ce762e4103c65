using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Customers;

namespace Ecom.Algorithms.Trees;

/// <summary>Trains a customer model from a shop's orders and visits as of a point in time.</summary>
/// <remarks>
/// An example is a customer at an origin, with their earlier orders and their behaviour in the fully observed period
/// after it. The most recent origins are used, because a young shop's customers change. Outcomes are adjusted for how
/// busy the shop was (<see cref="Season"/>). Training is deterministic for any number of threads.
/// </remarks>
public sealed record CustomerTrainingConfig
{
    private const long Day = 86_400_000;
    private const int MinHistoryDays = 40;
    private const int MinCustomers = 200;
    private const int MinPerClass = 50;
    private const double Penalty = 100;

    /// <summary>The prediction horizon in days, 1 to 366. Default 90.</summary>
    public int Days { get; init; } = 90;

    /// <summary>The maximum number of origins, at least 1. Default 6.</summary>
    public int Origins { get; init; } = 6;

    /// <summary>Days between origins, at least 1. Default 7.</summary>
    public int DaysBetween { get; init; } = 7;

    /// <summary>The seed for row and feature sampling. Default 1.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>The number of threads, at least 1. It does not affect the model. Default 1.</summary>
    public int Threads { get; init; } = 1;

    private GradientBoostingOptions Trees => new()
    {
        Trees = 100,
        LearningRate = 0.05,
        Leaves = 6,
        Depth = 3,
        MinLeafRows = 100,
        Rows = 0.6,
        Columns = 0.3,
        Models = 3,
        Seed = Seed,
        Threads = Threads,
    };

    /// <summary>Trains the model.</summary>
    /// <param name="customers">Each customer's orders and visits.</param>
    /// <param name="nowMs">The cutoff time. Only earlier data is used.</param>
    /// <param name="cancellation">Cancels training between fits.</param>
    /// <exception cref="CustomerDataException">
    /// There are too few customers, or too few examples in one class.
    /// </exception>
    public CustomerModel Fit(
        IReadOnlyList<CustomerActivity> customers, long nowMs, CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(Days is >= 1 and <= 366, true, nameof(Days));
        long[] orders =
        [
            .. customers.SelectMany(own => own.Orders).Select(order => order.AtMs).Where(at => at < nowMs),
        ];
        var firstMs = orders.Length == 0 ? nowMs : orders.Min();
        long[] origins =
        [
            .. Enumerable.Range(0, Origins).Select(origin => nowMs - ((Days + (origin * DaysBetween)) * Day))
                .Where(origin => origin >= firstMs + (MinHistoryDays * Day)),
        ];
        var examples = CustomerExamples.Create(customers, origins, Days);
        ValidateData(customers, examples, nowMs);
        var season = new Season(orders, nowMs);
        return Fit(
            examples,
            Math.Clamp(
                season.GetIndex(nowMs, Days) / origins.Average(origin => season.GetIndex(origin, Days)), 0.5, 2),
            cancellation);
    }

    private CustomerModel Fit(CustomerExamples examples, double season, CancellationToken cancellation)
    {
        var width = examples.Width;
        var rows = examples.Rows.ToArray();
        bool[] buys = [.. examples.Spent.Select(spent => spent > 0)];
        var terms = LogisticTerms.Fit(rows, width, buys, Penalty);
        var trees = GradientBoosting.Fit(rows, width, buys, Trees, cancellation);
        int[] buyers = [.. Enumerable.Range(0, buys.Length).Where(row => buys[row])];
        var ofBuyers = new float[buyers.Length * width];
        foreach (var (at, row) in buyers.Index())
        {
            rows.AsSpan(row * width, width).CopyTo(ofBuyers.AsSpan(at * width));
        }

        var logs = Array.ConvertAll(buyers, row => (float)Math.Log(examples.Spent[row]));
        var spending = GradientBoosting.Fit(ofBuyers, width, logs, Trees, cancellation: cancellation);
        var (squares, spent, expected) = (0.0, 0.0, 0.0);
        foreach (var (at, row) in buyers.Index())
        {
            var margin = spending.Margin(ofBuyers.AsSpan(at * width, width));
            squares += (logs[at] - margin) * (logs[at] - margin);
            (spent, expected) = (spent + examples.Spent[row], expected + Math.Exp(margin));
        }

        return new CustomerModel
        {
            Days = Days,
            BuyingTerms = terms,
            BuyingTrees = trees,
            Spending = spending,
            Spread = Math.Sqrt(squares / buyers.Length),
            MeanFactor = spent / expected,
            Season = season,
        };
    }

    private void ValidateData(IReadOnlyList<CustomerActivity> customers, CustomerExamples examples, long nowMs)
    {
        var known = customers.Count(own => own.Orders.Length > 0 && own.Orders[0].AtMs < nowMs - (Days * Day));
        var buyers = examples.Spent.Count(spent => spent > 0);
        if (known < MinCustomers || Math.Min(buyers, examples.Spent.Count - buyers) < MinPerClass)
        {
            throw new CustomerDataException(
                $"Too few customers to learn from: {known:N0} had ordered {Days} days before, {buyers:N0} of "
                + $"{examples.Spent.Count:N0} examples bought again. At least {MinCustomers} customers are needed, "
                + $"{MinPerClass} examples who bought again, as many who did not, and orders of "
                + $"{MinHistoryDays + Days} days.");
        }
    }
}

/// <summary>Training examples: each customer's features at an origin and their spend in the following days.</summary>
/// <param name="Width">The number of features per row.</param>
/// <param name="Rows">The features in row-major order, as written by <see cref="CustomerRow.Fill"/>.</param>
/// <param name="Spent">The spend for each row.</param>
internal sealed record CustomerExamples(int Width, List<float> Rows, List<double> Spent)
{
    private const long Day = 86_400_000;

    /// <summary>An example for each origin and each customer who had ordered before it.</summary>
    public static CustomerExamples Create(IReadOnlyList<CustomerActivity> customers, long[] origins, int days)
    {
        var width = customers.Any(own => own.Visits.Length > 0)
            ? CustomerRow.Names.Count
            : CustomerRow.OrderFeatureCount;
        var examples = new CustomerExamples(width, [], []);
        var row = new float[width];
        foreach (var origin in origins)
        {
            foreach (var (orders, visits) in customers)
            {
                if (CustomerRow.Fill(row, orders, visits, origin))
                {
                    examples.Rows.AddRange(row);
                    examples.Spent.Add(orders
                        .Where(order => order.AtMs >= origin && order.AtMs < origin + (days * Day))
                        .Sum(order => order.Value));
                }
            }
        }

        return examples;
    }
}

/// <summary>The exception that is thrown when there is too little data to train a customer model.</summary>
/// <param name="message">Describes the available and the required data.</param>
public sealed class CustomerDataException(string message) : Exception(message);
