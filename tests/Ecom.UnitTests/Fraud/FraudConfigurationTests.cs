using Ecom.Fraud;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Fraud;

public sealed class FraudConfigurationTests
{
    [Fact]
    public void A_rule_uses_its_configured_values()
    {
        var options = Read("Fraud:Rules:device_ring:When", "device_customers_7d_with_this >= 4");

        Assert.Equal("device_customers_7d_with_this >= 4", options.Rules["device_ring"].When);
        Assert.True(options.Rules["device_ring"].Enabled);
        Assert.False(options.Rules["device_crowd"].Enabled);
    }

    [Fact]
    public void Disabling_a_weighted_rule_disables_its_successor() =>
        Assert.False(Read("Fraud:Rules:refund_abuse:Enabled", "false").Rules["customer_refunds"].Enabled);

    [Fact]
    public void A_setting_for_a_merged_rule_keeps_its_family_unmerged()
    {
        var rules = Read("Fraud:Rules:order_through_proxy:Enabled", "false").Rules;

        Assert.False(rules["order_through_proxy"].Enabled || rules["order_hard_to_trace"].Enabled);
        Assert.True(rules["order_prepaid_card"].Enabled && rules["buyer_many_cards"].Enabled);
    }

    [Theory]
    [InlineData("Fraud:Rules:device_ring:Threshold", "Threshold")]
    [InlineData("Fraud:ReveiwAt", "ReveiwAt")]
    public void An_unknown_setting_is_rejected_by_name(string key, string named)
    {
        var rejected = Assert.Throws<OptionsValidationException>(() => Read(key, "0.4"));

        Assert.Contains($"{named} is not a setting", rejected.ToString(), StringComparison.Ordinal);
    }

    private static FraudOptions Read(string key, string value)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Configuration.AddInMemoryCollection(new Dictionary<string, string?>
        {
            [key] = value,
            ["ConnectionStrings:Postgres"] = "Host=127.0.0.1;Database=none",
            ["ConnectionStrings:Redis"] = "127.0.0.1:1",
            ["ConnectionStrings:RabbitMq"] = "amqp://nobody:none@127.0.0.1:1/",
        });
        builder.AddFraud();
        using var services = builder.Services.BuildServiceProvider();
        return services.GetRequiredService<IOptions<FraudOptions>>().Value;
    }
}
