using Ecom.Cli.Testing;

namespace Ecom.UnitTests.Cli;

public sealed class TestSelectionTests
{
    private static readonly TestSelection _changed = new("Name~Alert", ["Ecom.IntegrationTests.Fraud.AlertTests"]);

    [Theory]
    [InlineData(false, "(Category!=System)&(Name~Alert)")]
    [InlineData(true, "(Category=System)&(Name~Alert)")]
    public void System_tests_run_only_on_request(bool isSystem, string filter) => Assert.Equal(
        filter, (_changed with { Classes = null, IsSystem = isSystem }).GetFilter("Ecom.IntegrationTests"));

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
