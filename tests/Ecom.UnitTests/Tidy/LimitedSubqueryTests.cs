using System.Text.RegularExpressions;

namespace Ecom.UnitTests.Tidy;

/// <summary>
/// A subquery with a limit must be inside <c>any(array(…))</c>, which runs once. Inside <c>in (…)</c>, PostgreSQL may
/// run it for each outer row, and with skipped locks it then returns different rows each time, exceeding its limit.
/// </summary>
public sealed partial class LimitedSubqueryTests
{
    [Fact]
    public void No_limited_subquery_can_run_once_per_row() => Guard.Holds(Violations(Repository.Root));

    [Theory]
    [InlineData("delete from outbox where position in (\n select position from outbox limit 64 for update)")]
    [InlineData("where id not in (select id from (select id from kept) as newest order by id limit 2)")]
    public void A_limited_subquery_that_can_run_per_row_is_caught(string sql)
    {
        using var tree = new PlantedTree().With("services/fraud/X.cs", $"first line\n{sql}\n");
        Assert.StartsWith("services/fraud/X.cs:2:", Assert.Single(Violations(tree.Root)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("delete from outbox where position = any(array(select position from outbox limit 64))")]
    [InlineData("select * from a where id in (select id from b) order by id limit 5")]
    public void Other_subqueries_pass(string sql)
    {
        using var tree = new PlantedTree().With("services/fraud/X.cs", sql);
        Assert.Empty(Violations(tree.Root));
    }

    private static IEnumerable<string> Violations(string root) =>
        from file in Repository.FilesBelow(root)
        where Path.GetExtension(file) == ".cs" && (file.StartsWith("services", StringComparison.Ordinal)
            || file.StartsWith("shared", StringComparison.Ordinal))
        let text = File.ReadAllText(Path.Combine(root, file))
        from Match match in Limited().Matches(text)
        select $"{file}:{text.AsSpan(0, match.Index).Count('\n') + 1}: write = any(array(select … limit …)).";

    // Matches up to the parenthesis that closes the subquery, with balanced parentheses inside.
    [GeneratedRegex(@"\bin \(\s*(select|with)\b(?:[^()]|(?<open>\()|(?<-open>\)))*?\blimit\b(?(open)(?!))")]
    private static partial Regex Limited();
}
