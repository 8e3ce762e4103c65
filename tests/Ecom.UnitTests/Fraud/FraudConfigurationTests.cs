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
        var rules = Read("Fraud:Rules:order_at_night:Enabled", "false").Rules;

        Assert.Equal(["order_at_night"], rules.Where(rule => !rule.Value.Enabled).Select(rule => rule.Key));
    }

    [Fact]
    public void A_setting_for_an_unknown_rule_stops_the_start()
    {
        var rejected = Assert.Throws<OptionsValidationException>(() => Read("Fraud:Rules:device_ring:Weight", "0.4"));

        Assert.Contains("Fraud:Rules:device_ring:when", rejected.Message, StringComparison.Ordinal);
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
