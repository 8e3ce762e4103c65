using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Customers;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>
/// Fits lifetime models on the first half of the period and compares their predictions with the second half.
/// </summary>
internal sealed class LifetimeEvaluation(string name, IReadOnlyList<Purchase> purchases, Action<string> report)
{
    private const double Week = 7;
    private const int MinCustomers = 100;
    private const int MinRepeaters = 20;

    /// <param name="cut">The last day of training data; null for the middle of the period.</param>
    /// <exception cref="SetupException">Too few customers.</exception>
    public EvaluationResult Run(DateOnly? cut)
    {
        var (first, last) = (purchases.Min(one => one.Day).DayNumber, purchases.Max(one => one.Day).DayNumber);
        var now = cut?.DayNumber ?? first + ((last - first) / 2);
        var customers = purchases.GroupBy(one => one.Customer)
            .Select(one => new Customer(one, now)).Where(one => one.IsKnown).ToArray();
        var returned = customers.Count(one => one.History.Repeats > 0);
        if (customers.Length < MinCustomers || returned < MinRepeaters || now >= last)
        {
            throw new SetupException($"Too few customers for a lifetime model: {customers.Length:N0} bought until "
                + $"{DateOnly.FromDayNumber(now):yyyy-MM-dd}, {returned:N0} of them again. At least {MinCustomers} "
                + $"and {MinRepeaters} are needed, and days after that one.");
        }

        PurchaseHistory[] histories = [.. customers.Select(one => one.History)];
        var usable = new List<string>();
        var weeks = (last - now) / Week;
        EvaluatedModel[] rows =
        [
            Evaluate(() => BetaGeometricModel.Fit(histories, leavesAfterFirst: false), customers, weeks, usable),
            Evaluate(() => BetaGeometricModel.Fit(histories, leavesAfterFirst: true), customers, weeks, usable),
            Evaluate(() => ParetoModel.Fit(histories), customers, weeks, usable),
        ];
        EvaluateSpend(customers);
        report($"BG/NBD calls all {customers.Length - returned:N0} who bought once alive: take another model to find "
            + "those who left.");
        return new EvaluationResult(
            $"{name}: {customers.Length:N0} customers until {DateOnly.FromDayNumber(now):yyyy-MM-dd}, "
            + $"{customers.Sum(one => one.Later):N0} purchases in the {weeks:0.#} weeks after",
            usable.LastOrDefault() ?? "none, for no lifetime model suits this shop; learn from its orders instead: "
                + "./ecom evaluate propensity",
            rows)
        {
            Use = "model to take",
        };
    }

    // A model without a fitting problem is added to the usable ones.
    private EvaluatedModel Evaluate(Func<ILifetimeModel> fit, Customer[] customers, double weeks, List<string> usable)
    {
        var meter = new Meter();
        var model = fit();
        var (wall, cpu) = (meter.WallSeconds, meter.CpuSeconds);
        ReportFit(model.Name, model.Parameters, model.LogLikelihood, model.FitError);
        if (model.FitError is null)
        {
            usable.Add(model.Name);
        }

        var scoring = new Meter();
        var expected = Array.ConvertAll(customers, one => model.ExpectedPurchases(one.History, weeks));
        return new EvaluatedModel(
            model.Name, ComputeMetrics(model, customers, expected), wall, cpu, scoring.WallSeconds)
        {
            Parameters = model.Parameters,
        };
    }

    private void EvaluateSpend(Customer[] customers)
    {
        var spend = SpendModel.Fit(customers.Select(one => (one.History.Repeats, one.MeanOfRepeats)));
        ReportFit("Gamma-Gamma", spend.Parameters, spend.LogLikelihood, spend.FitError);
    }

    private void ReportFit(
        string model, IReadOnlyDictionary<string, double> parameters, double likelihood, string? problem) =>
        report(FormattableString.Invariant($"{model}: log-likelihood {likelihood:F3}; ") + string.Join(
            ", ", parameters.Select(one => FormattableString.Invariant($"{one.Key} {one.Value:0.####}")))
            + (problem is null ? "" : $"; {problem}"));

    private static Dictionary<string, double> ComputeMetrics(
        ILifetimeModel model, Customer[] customers, double[] expected)
    {
        var returns = Array.ConvertAll(customers, one => one.Later > 0);
        return new Dictionary<string, double>
        {
            ["log-likelihood"] = model.LogLikelihood,
            ["mae"] = customers.Zip(expected, (one, of) => Math.Abs(one.Later - of)).Average(),
            ["bias"] = (expected.Sum() / customers.Sum(one => one.Later)) - 1,
            ["auc"] = BinaryMetrics.Auc(expected, returns),
            ["auc alive"] = BinaryMetrics.Auc(
                Array.ConvertAll(customers, one => model.ProbabilityAlive(one.History)), returns),
        };
    }

    private sealed class Customer
    {
        public Customer(IEnumerable<Purchase> purchases, int now)
        {
            var days = purchases.GroupBy(one => one.Day.DayNumber)
                .Select(day => (Day: day.Key, Value: day.Sum(one => one.Value))).OrderBy(day => day.Day).ToArray();
            var known = days.Where(day => day.Day <= now).ToArray();
            (IsKnown, Later) = (known.Length > 0, days.Length - known.Length);
            if (IsKnown)
            {
                History = PurchaseHistory.FromDays(known.Select(day => day.Day), now, Week);
                MeanOfRepeats = known.Skip(1).Select(day => day.Value).DefaultIfEmpty().Average();
            }
        }

        public bool IsKnown { get; }

        public PurchaseHistory History { get; }

        public double MeanOfRepeats { get; }

        public int Later { get; }
    }
}
