using Ecom.Cli.Testing;

namespace Ecom.UnitTests.Cli;

public sealed class TestSelectionTests
{
    private static readonly TestSelection _changed = new("Name~Alert", ["Ecom.IntegrationTests.Fraud.AlertTests"]);

    [Theory]
    [InlineData("All", TestSelection.IntegrationTests, "(Category!=System)")]
    [InlineData("System", TestSelection.IntegrationTests, "(Category=System)")]
    [InlineData("Everyday", TestSelection.IntegrationTests, "(Category=Everyday)")]
    [InlineData("Slow", TestSelection.IntegrationTests, "(Category!=Everyday)&(Category!=System)")]
    [InlineData("Everyday", TestSelection.UnitTests, "(Category!=Slow)&(Category!=System)")]
    [InlineData("Slow", TestSelection.UnitTests, "(Category=Slow)")]
    public void The_category_or_else_the_project_decides_the_tier(string tier, string project, string filter) =>
        Assert.Equal(filter, new TestSelection(null, null) { Tier = Enum.Parse<TestTier>(tier) }.GetFilter(project));

    [Fact]
    public void The_longest_tests_that_a_change_reaches_are_skipped() => Assert.Equal(
        "(FullyQualifiedName~Ecom.IntegrationTests.Fraud.AlertTests.)&(Length!=Long)&(Category!=System)&(Name~Alert)",
        _changed.GetFilter("Ecom.IntegrationTests"));

    [Fact]
    public void A_long_test_that_was_edited_runs() => Assert.Contains(
        "&(Length!=Long|FullyQualifiedName~Ecom.IntegrationTests.Fraud.AlertTests.)&",
        (_changed with { Edited = _changed.Classes! }).GetFilter("Ecom.IntegrationTests"),
        StringComparison.Ordinal);

    [Fact]
    public void Tests_that_read_the_repository_always_run()
    {
        var nothing = new TestSelection(Filter: null, Classes: []);

        Assert.True(nothing.Has("Ecom.UnitTests"));
        Assert.False(nothing.Has("Ecom.IntegrationTests"));
    }
}
