using Ecom.Cli.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

[Trait("Category", "System")]
public sealed class AlertRuleTests
{
    [Theory]
    [InlineData("check", "config", "prometheus.yml")]
    [InlineData("test", "rules", "alerts.test.yml")]
    public async Task Promtool_passes(string command, string kind, string file)
    {
        await Prometheus.InstallAsync();

        var output = await ExternalCommand.RunAsync("promtool", [command, kind, Prometheus.GetPath(file)], default);

        Assert.Contains("SUCCESS", output, StringComparison.Ordinal);
    }
}
