using Ecom.Algorithms.Fraud;

namespace Ecom.Lab.Evaluate.Fraud;

/// <summary>A test week of the handbook's protocol, and the weeks before it.</summary>
/// <remarks>
/// The handbook trains on the seven days that end seven days (the label delay) before the test week. Each test day
/// excludes the cards that were defrauded in training or up to eight days before that day.
/// </remarks>
internal sealed class FraudWeek
{
    private const int Days = 7;

    private readonly TransactionFile _file;

    public FraudWeek(TransactionFile file, int firstDay)
    {
        _file = file;
        FirstDay = firstDay;
        var trainBegin = firstDay - (2 * Days);
        Train = GetRows(trainBegin, trainBegin + Days);
        var known = Train.Where(at => file.Frauds[at]).Select(at => file.Customers[at]).ToHashSet();
        var test = new List<int>();
        for (var day = firstDay; day < firstDay + Days; day++)
        {
            known.UnionWith(GetRows(day - Days - 1, day - Days).Where(at => file.Frauds[at])
                .Select(at => file.Customers[at]));
            test.AddRange(GetRows(day, day + 1).Where(at => !known.Contains(file.Customers[at])));
        }

        Test = [.. test];
        Evaluator = new FraudEvaluator(
            Array.ConvertAll(Test, file.GetDay),
            Array.ConvertAll(Test, at => file.Customers[at]),
            Array.ConvertAll(Test, at => file.Frauds[at]));
    }

    /// <summary>First day of the test week, counted from 1970.</summary>
    public int FirstDay { get; }

    /// <summary>The first day as yyyy-MM-dd.</summary>
    public string Name => DateOnly.FromDateTime(DateTime.UnixEpoch).AddDays(FirstDay).ToString("yyyy-MM-dd");

    /// <summary>Payments of the handbook's training week.</summary>
    public int[] Train { get; }

    /// <summary>The payments that are evaluated.</summary>
    public int[] Test { get; }

    /// <summary>Computes metrics from the scores of the test payments.</summary>
    public FraudEvaluator Evaluator { get; }

    /// <summary>Returns the payments from one day (inclusive) to another (exclusive).</summary>
    public int[] GetRows(int fromDay, int toDay)
    {
        var (begin, end) = (_file.FindFirst(fromDay), _file.FindFirst(toDay));
        return [.. Enumerable.Range(begin, Math.Max(0, end - begin))];
    }
}
