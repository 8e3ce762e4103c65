using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.UnitTests.Cli;

public sealed class AlertReasonsTests
{
    [Theory]
    [InlineData("amount_unusual model:amount model:amount_over_customer_mean", "amount_unusual; model:amount")]
    [InlineData(
        "model:amount_over_customer_mean_before_14d device_ring model:amount_over_customer_habit amount_unusual",
        "model:amount_over_customer_mean_before_14d; device_ring")]
    public void Of_reasons_that_compare_the_amount_with_the_customers_past_the_first_is_shown(
        string codes, string shown)
    {
        var reasons = new JsonArray(
            [.. codes.Split(' ').Select(code => new JsonObject { ["code"] = code, ["text"] = code })]);

        Assert.Equal(shown, AlertReasons.Of(reasons));
    }
}
