using System.Globalization;
using System.Xml.Linq;

namespace Ecom.Cli.Testing;

/// <summary>How many tests of a run passed and failed.</summary>
internal sealed record TestCounts(int Passed, int Failed)
{
    public static TestCounts operator +(TestCounts left, TestCounts right) =>
        new(left.Passed + right.Passed, left.Failed + right.Failed);

    /// <summary>The closing line of <c>./ecom test</c>.</summary>
    public override string ToString() => $"{Passed} passed, {Failed} failed";
}

/// <summary>Reads the result files of <c>dotnet test</c>.</summary>
internal static class TrxResults
{
    // Skipped, aborted and unexecuted tests count as failed.
    public static TestCounts Read(XDocument trx)
    {
        var counters = trx.Descendants().Single(element => element.Name.LocalName == "Counters");
        var passed = Count("passed");
        return new TestCounts(passed, Count("total") - passed);

        int Count(string name) => int.Parse(counters.Attribute(name)!.Value, CultureInfo.InvariantCulture);
    }

    /// <summary>Lists the classes with the time that their tests took, slowest first.</summary>
    /// <remarks>A test's own duration would leave out its setup, which often starts a service.</remarks>
    public static IEnumerable<(string Name, int Tests, TimeSpan Duration)> RankClasses(IEnumerable<XDocument> files) =>
        from result in files.Descendants()
        where result.Name.LocalName == "UnitTestResult"
        let method = result.Attribute("testName")!.Value.Split('(')[0]
        let elapsed = (DateTimeOffset)result.Attribute("endTime")! - (DateTimeOffset)result.Attribute("startTime")!
        group elapsed.Ticks by string.Join('.', method.Split('.')[..^1]) into tests
        orderby tests.Sum() descending
        select (tests.Key, tests.Count(), TimeSpan.FromTicks(tests.Sum()));

    /// <summary>Describes each failure once, with the tests that share it, as those of a broken fixture do.</summary>
    public static IEnumerable<string> DescribeFailures(IEnumerable<XDocument> files) =>
        from result in files.Descendants()
        where result.Name.LocalName == "UnitTestResult" && (string?)result.Attribute("outcome") == "Failed"
        let details = string.Join('\n', result.Descendants().Where(part => !part.HasElements).Select(one => one.Value))
        group $"Failed {result.Attribute("testName")!.Value}" by details into tests
        select string.Join('\n', tests.Append(tests.Key));

    /// <summary>Returns the errors outside of any test, such as a crash.</summary>
    public static IEnumerable<string> ReadErrors(IEnumerable<XDocument> files) =>
        from info in files.Descendants()
        where info.Name.LocalName == "RunInfo" && (string?)info.Attribute("outcome") == "Error"
        let isFailedTest = info.Value.EndsWith("[FAIL]", StringComparison.Ordinal)
        where !isFailedTest
        select info.Value;

    /// <summary>The counts of one project's run.</summary>
    /// <param name="path">The result file, which is missing if the run was aborted.</param>
    /// <param name="exitCode">The exit code of <c>dotnet test</c>.</param>
    public static TestCounts Read(string path, int exitCode)
    {
        var counts = File.Exists(path) ? Read(XDocument.Load(path)) : new TestCounts(0, 0);

        // An aborted run shows only in the exit code, and must not look like a success.
        return exitCode != 0 && counts.Failed == 0 ? counts with { Failed = 1 } : counts;
    }
}
