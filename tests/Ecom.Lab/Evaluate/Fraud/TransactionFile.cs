using Ecom.Algorithms.Recommendation;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate.Fraud;

/// <summary>Labelled card payments in time order, in the format of the Fraud-Detection-Handbook.</summary>
internal sealed record TransactionFile
{
    private static readonly string[] _columns =
        ["TX_DATETIME", "CUSTOMER_ID", "TERMINAL_ID", "TX_AMOUNT", "TX_FRAUD"];

    /// <summary>When, milliseconds since 1970, ascending.</summary>
    public required long[] AtMs { get; init; }

    /// <summary>Index of the customer.</summary>
    public required int[] Customers { get; init; }

    /// <summary>Index of the terminal.</summary>
    public required int[] Terminals { get; init; }

    /// <summary>Minor units.</summary>
    public required long[] Amounts { get; init; }

    /// <summary>Whether it was fraud.</summary>
    public required bool[] Frauds { get; init; }

    /// <summary>Names of the customers.</summary>
    public required string[] CustomerIds { get; init; }

    /// <summary>Names of the terminals.</summary>
    public required string[] TerminalIds { get; init; }

    public int Count => AtMs.Length;

    /// <summary>The UTC day of a payment, counted from 1970.</summary>
    public int GetDay(int at) => (int)(AtMs[at] / TimeSpan.MillisecondsPerDay);

    /// <summary>Returns the index of the first payment on or after a day.</summary>
    public int FindFirst(int day)
    {
        var at = Array.BinarySearch(AtMs, day * TimeSpan.MillisecondsPerDay);
        at = at < 0 ? ~at : at;
        while (at > 0 && AtMs[at - 1] >= day * TimeSpan.MillisecondsPerDay)
        {
            at--;
        }

        return at;
    }

    /// <summary>Reads a table whose header names the columns, in any order.</summary>
    /// <exception cref="SetupException">
    /// The file is missing or invalid. The message names the file and line.
    /// </exception>
    public static TransactionFile Read(string path)
    {
        var (customers, terminals) = (new IdIndex(), new IdIndex());
        var rows = new List<(long AtMs, int Customer, int Terminal, long Amount, bool IsFraud)>();
        var (dates, point) = FindFormats(path);
        using var file = NamedColumns.Open(path, _columns);
        while (file.Read())
        {
            rows.Add((
                Time(file[0]),
                customers.Add(Id(file[1])),
                terminals.Add(Id(file[2])),
                Amount(file[3]),
                Truth(file[4])));
        }

        return rows.Count > 0 ? Ordered(rows, customers, terminals)
            : throw new SetupException($"{path}: no transactions in it.");

        string Id(ReadOnlySpan<char> field) =>
            field.IsEmpty ? throw file.Error("an id is needed, this is ''") : field.ToString();

        long Time(ReadOnlySpan<char> field) =>
            dates.TryRead(field, TimeZoneInfo.Utc, out var at) && at > DateTimeOffset.UnixEpoch
                ? at.ToUnixTimeMilliseconds()
                : throw file.Error($"a time is '2018-04-01 00:00:31' and after 1970, this is '{field}'");

        long Amount(ReadOnlySpan<char> field) =>
            NumberText.Read(field, point) is >= 0 and <= 1_000_000_000_000 and var amount
                ? (long)decimal.Round(amount * 100)
                : throw file.Error($"an amount is a number from 0 to 1e12, this is '{field}'");

        bool Truth(ReadOnlySpan<char> field) => field is "0" or "1"
            ? field is "1" : throw file.Error($"fraud is 0 or 1, this is '{field}'");
    }

    private static (DateFormat Dates, char Point) FindFormats(string path)
    {
        var (dates, numbers) = (new DateReadings(), new NumberReadings());
        using var file = NamedColumns.Open(path, _columns);
        while (file.Read())
        {
            dates.Observe(file[0]);
            numbers.Observe(file[3]);
        }

        return (dates.GetFormat(path), numbers.GetPoint(file.Table));
    }

    private static TransactionFile Ordered(
        List<(long AtMs, int Customer, int Terminal, long Amount, bool IsFraud)> rows, IdIndex customers,
        IdIndex terminals)
    {
        var ordered = rows.ToArray();
        if (rows.Zip(rows.Skip(1)).Any(pair => pair.First.AtMs > pair.Second.AtMs))
        {
            ordered = [.. rows.OrderBy(row => row.AtMs)];
        }

        return new TransactionFile
        {
            AtMs = Array.ConvertAll(ordered, row => row.AtMs),
            Customers = Array.ConvertAll(ordered, row => row.Customer),
            Terminals = Array.ConvertAll(ordered, row => row.Terminal),
            Amounts = Array.ConvertAll(ordered, row => row.Amount),
            Frauds = Array.ConvertAll(ordered, row => row.IsFraud),
            CustomerIds = [.. customers.Ids],
            TerminalIds = [.. terminals.Ids],
        };
    }
}
