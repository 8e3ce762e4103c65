using Ecom.Cli.Testing;

namespace Ecom.UnitTests.Cli;

public sealed class ReachingTestsTests
{
    private static readonly AffectedTests _tests = new(new Dictionary<string, string>
    {
        ["shared/Ecom.Import/Ecom.Import.csproj"] = "<Project />",
        ["shared/Ecom.Rules/Ecom.Rules.csproj"] = "<Project />",
        ["services/fraud/Ecom.Fraud.csproj"] =
            """<ProjectReference Include="../../shared/Ecom.Rules/Ecom.Rules.csproj" />""",
        ["services/forecasting/Ecom.Forecasting.csproj"] = "<Project />",
        ["tests/Shops/Fraud/FraudFixture.cs"] = """
            using Ecom.Fraud.Storage;
            namespace Shops.Fraud;
            public class FraudFixture;
            """,
        ["tests/Shops/Fraud/AlertTests.cs"] = """
            namespace Shops.Fraud;
            public sealed class AlertTests(FraudFixture fixture)
            {
                [Fact]
            }
            """,
        ["deploy/cli/Mappings.cs"] = """
            namespace Shops;
            class Mappings { string _resources = ".Maps."; }
            """,
        ["tests/Shops/PageTests.cs"] = """
            namespace Shops;
            public sealed class PageTests(Mappings mappings)
            {
                private readonly string[] _read = ["docs/one.md", "NOTES.md", "tests/Golden"];
                [Fact]
            }
            """,
        ["tests/Shops/CommandTests.cs"] = """
            namespace Shops;
            public sealed class CommandTests
            {
                private const string Started = "ecom-cli";
                [Fact]
            }
            """,
        ["tests/Shops/Forecasting/StockTests.cs"] = """
            using Ecom.Forecasting;
            namespace Shops.Forecasting;
            public sealed class StockTests
            {
                private readonly string _page = Path.Combine("samples", "page.html");
                [Theory]
            }
            """,
    });

    [Theory]
    [InlineData("services/fraud/Alerts/Alert.cs", "Shops.Fraud.AlertTests")]
    [InlineData("services/fraud/Migrations/014.sql", "Shops.Fraud.AlertTests")]
    [InlineData("services/forecasting/Demand/Gone.cs", "Shops.Forecasting.StockTests")]
    [InlineData("shared/Ecom.Rules/Rule.cs", "Shops.Fraud.AlertTests")]
    [InlineData("tests/Shops/Fraud/FraudFixture.cs", "Shops.Fraud.AlertTests")]
    [InlineData("tests/Shops/Fraud/AlertTests.cs", "Shops.Fraud.AlertTests")]
    [InlineData("deploy/samples/page.html", "Shops.Forecasting.StockTests")]
    [InlineData("docs/one.md", "Shops.PageTests")]
    [InlineData("NOTES.md", "Shops.PageTests")]
    [InlineData("tests/Golden/order.json", "Shops.PageTests")]
    [InlineData("deploy/cli/Maps/shop.json", "Shops.CommandTests Shops.PageTests")]
    [InlineData("deploy/cli/Gone.cs", "Shops.CommandTests")]
    [InlineData("shared/Ecom.Import/Presets/orders.json", "Shops.CommandTests")]
    [InlineData("docs/operate/install.md", "")]
    public void A_change_reaches_the_tests_that_use_it_directly_or_through_others(string path, string expected) =>
        Assert.Equal(expected, string.Join(' ', _tests.Find([path])!));

    [Theory]
    [InlineData("Directory.Packages.props")]
    [InlineData("tests/Shops/Shops.csproj")]
    public void A_build_input_reaches_every_test(string path) => Assert.Null(_tests.Find([path]));
}
