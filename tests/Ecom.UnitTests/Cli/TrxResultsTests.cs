using System.Xml.Linq;
using Ecom.Cli.Testing;

namespace Ecom.UnitTests.Cli;

public sealed class TrxResultsTests
{
    [Fact]
    public void A_test_that_did_not_run_counts_as_failed()
    {
        var counts = TrxResults.Read(Trx(total: 7, passed: 4));

        Assert.Equal(new TestCounts(4, 3), counts);
    }

    [Fact]
    public void The_closing_line_sums_all_projects() =>
        Assert.Equal("7 passed, 1 failed", (new TestCounts(4, 0) + new TestCounts(3, 1)).ToString());

    [Fact]
    public void An_aborted_run_counts_as_failed_even_if_no_test_reports_a_failure() =>
        Assert.Equal(new TestCounts(0, 1), TrxResults.Read("no such file", exitCode: 1));

    [Fact]
    public void Classes_are_ranked_by_the_total_time_of_their_tests()
    {
        var trx = XDocument.Parse("""
            <Results xmlns="http://microsoft.com/schemas/VisualStudio/TeamTest/2010">
              <UnitTestResult testName="Shop.A.One" startTime="2026-01-01T00:00:00Z" endTime="2026-01-01T00:00:05Z" />
              <UnitTestResult testName="Shop.B.One" startTime="2026-01-01T00:00:00Z" endTime="2026-01-01T00:00:03Z" />
              <UnitTestResult testName="Shop.B.Two(price: 1.5)"
                startTime="2026-01-01T00:01:00Z" endTime="2026-01-01T00:01:04Z" />
            </Results>
            """);

        Assert.Equal(
            [("Shop.B", 2, TimeSpan.FromSeconds(7)), ("Shop.A", 1, TimeSpan.FromSeconds(5))],
            TrxResults.RankClasses([trx]));
    }

    [Fact]
    public void Failed_tests_and_crashes_are_described_once()
    {
        var trx = XDocument.Parse("""
            <TestRun xmlns="http://microsoft.com/schemas/VisualStudio/TeamTest/2010">
              <UnitTestResult testName="Shop.A.One" outcome="Passed" />
              <UnitTestResult testName="Shop.A.Two" outcome="Failed">
                <Output><ErrorInfo><Message>Not 2</Message><StackTrace>at Two()</StackTrace></ErrorInfo></Output>
              </UnitTestResult>
              <RunInfo outcome="Error"><Text>Shop.A.Two [FAIL]</Text></RunInfo>
              <RunInfo outcome="Error"><Text>Test host process crashed</Text></RunInfo>
            </TestRun>
            """);

        Assert.Equal(["Failed Shop.A.Two\nNot 2\nat Two()"], TrxResults.DescribeFailures([trx]));
        Assert.Equal(["Test host process crashed"], TrxResults.ReadErrors([trx]));
    }

    private static XDocument Trx(int total, int passed) => XDocument.Parse($"""
        <?xml version="1.0" encoding="utf-8"?>
        <TestRun xmlns="http://microsoft.com/schemas/VisualStudio/TeamTest/2010">
          <ResultSummary outcome="Completed">
            <Counters total="{total}" executed="{total}" passed="{passed}" failed="0" error="0" notExecuted="0" />
          </ResultSummary>
        </TestRun>
        """);
}
