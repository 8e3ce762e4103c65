using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Customers;

namespace Ecom.Algorithms.Trees;

/// <summary>How a customer model is made of a shop's orders and visits as they were known at an instant.</summary>
/// <remarks>
/// An example is a customer at an origin: their orders before it, and what they did in the days after it, all of which
/// are past. The origins are the newest, since the customers of a young shop change; what they brought is set
/// against how busy the shop was then (<see cref="Season"/>). Same orders and recipe, same model, whatever the number
/// of threads.
/// </remarks>
public sealed record CustomerRecipe
{
    private const long Day = 86_400_000;
    private const int ShortestHistory = 40;
    private const int FewestCustomers = 200;
    private const int FewestOfAKind = 50;
    private const double Penalty = 100;

    /// <summary>Days that the model looks ahead, 1 to 366. Default 90.</summary>
    public int Days { get; init; } = 90;

    /// <summary>Most origins, at least 1. Default 6.</summary>
    public int Origins { get; init; } = 6;

    /// <summary>Days between origins, at least 1. Default 7.</summary>
    public int DaysBetween { get; init; } = 7;

    /// <summary>Of the samples of rows and features. Default 1.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>Threads, at least 1; they never change a model. Default 1.</summary>
    public int Threads { get; init; } = 1;

    private GradientBoostingOptions Trees => new()
    {
        Trees = 100,
        LearningRate = 0.05,
        Leaves = 6,
        Depth = 3,
        LeastRows = 100,
        Rows = 0.6,
        Columns = 0.3,
        Models = 3,
        Seed = Seed,
        Threads = Threads,
    };

    /// <summary>Makes the model.</summary>
    /// <param name="customers">What each customer did.</param>
    /// <param name="nowMs">What is not earlier has no part.</param>
    /// <param name="cancellation">Stops it between the fits.</param>
    /// <exception cref="CustomerDataException">There are too few customers, or all do the same.</exception>
    public CustomerModel Fit(
        IReadOnlyList<CustomerPast> customers, long nowMs, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(customers);
        ArgumentOutOfRangeException.ThrowIfNotEqual(Days is >= 1 and <= 366, true, nameof(Days));
        long[] orders =
        [
            .. customers.SelectMany(own => own.Orders).Select(order => order.AtMs).Where(at => at < nowMs),
        ];
        var firstMs = orders.Length == 0 ? nowMs : orders.Min();
        long[] origins =
        [
            .. Enumerable.Range(0, Origins).Select(origin => nowMs - ((Days + (origin * DaysBetween)) * Day))
                .Where(origin => origin >= firstMs + (ShortestHistory * Day)),
        ];
        var examples = CustomerExamples.Of(customers, origins, Days);
        Check(customers, examples, nowMs);
        var season = new Season(orders, nowMs);
        return Fit(
            examples,
            Math.Clamp(
                season.IndexOf(nowMs, Days) / origins.Average(origin => season.IndexOf(origin, Days)), 0.5, 2),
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

    private void Check(IReadOnlyList<CustomerPast> customers, CustomerExamples examples, long nowMs)
    {
        var known = customers.Count(own => own.Orders.Length > 0 && own.Orders[0].AtMs < nowMs - (Days * Day));
        var buyers = examples.Spent.Count(spent => spent > 0);
        if (known < FewestCustomers || Math.Min(buyers, examples.Spent.Count - buyers) < FewestOfAKind)
        {
            throw new CustomerDataException(
                $"Too few customers to learn from: {known:N0} had ordered {Days} days before, {buyers:N0} of "
                + $"{examples.Spent.Count:N0} examples bought again. At least {FewestCustomers} customers are needed, "
                + $"{FewestOfAKind} examples who bought again, as many who did not, and orders of "
                + $"{ShortestHistory + Days} days.");
        }
    }
}

/// <summary>Customers at origins: what was known of each before, and what they spent in the days after.</summary>
/// <param name="Width">Values of a row.</param>
/// <param name="Rows">Row by row, as <see cref="CustomerRow.Fill"/> makes them.</param>
/// <param name="Spent">One for each row.</param>
internal sealed record CustomerExamples(int Width, List<float> Rows, List<double> Spent)
{
    private const long Day = 86_400_000;

    /// <summary>An example for each origin and each customer who had ordered before it.</summary>
    public static CustomerExamples Of(IReadOnlyList<CustomerPast> customers, long[] origins, int days)
    {
        var width = customers.Any(own => own.Visits.Length > 0) ? CustomerRow.Names.Count : CustomerRow.OfOrders;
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

/// <summary>Too little is known to make a customer model of.</summary>
/// <param name="message">What is there and what is needed.</param>
public sealed class CustomerDataException(string message) : Exception(message);
