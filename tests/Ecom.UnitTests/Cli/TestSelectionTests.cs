using Ecom.Cli.Testing;

namespace Ecom.UnitTests.Cli;

public sealed class TestSelectionTests
{
    private static readonly TestSelection _changed = new("Name~Alert", ["Ecom.IntegrationTests.Fraud.AlertTests"]);

    [Fact]
    public void Without_a_change_to_look_at_the_filter_is_the_users() =>
        Assert.Equal("Name~Alert", (_changed with { Classes = null }).FilterOf("Ecom.IntegrationTests"));

    [Fact]
    public void Of_what_a_change_reaches_the_longest_tests_are_left_out() => Assert.Equal(
        "(FullyQualifiedName~Ecom.IntegrationTests.Fraud.AlertTests.)&(Length!=Long)&(Name~Alert)",
        _changed.FilterOf("Ecom.IntegrationTests"));

    [Fact]
    public void A_long_test_that_was_edited_runs() => Assert.Contains(
        "&(Length!=Long|FullyQualifiedName~Ecom.IntegrationTests.Fraud.AlertTests.)&",
        (_changed with { Edited = _changed.Classes! }).FilterOf("Ecom.IntegrationTests"),
        StringComparison.Ordinal);

    [Fact]
    public void Tests_that_read_the_repository_always_run()
    {
        var nothing = new TestSelection(Filter: null, Classes: []);

        Assert.True(nothing.Has("Ecom.UnitTests"));
        Assert.False(nothing.Has("Ecom.IntegrationTests"));
    }
}
