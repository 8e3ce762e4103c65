using Ecom.Cli.Services;

namespace Ecom.UnitTests.Cli;

public sealed class InstallationTests
{
    [Fact]
    public void Paths_stay_below_the_prefix_and_one_service_can_be_overridden()
    {
        var variables = new Dictionary<string, string>
        {
            ["ECOM_URL"] = "https://shop.example/ecom/{service}",
            ["ECOM_FEATURE_STORE_URL"] = "http://features:8080/",
        };

        var installation = Installation.FindRemote(variables.GetValueOrDefault)!;

        Assert.Equal("https://shop.example/ecom/fraud/v1/x?a=1", $"{installation.GetAddress("fraud", "/v1/x?a=1")}");
        Assert.Equal("http://features:8080/v1/x", $"{installation.GetAddress("feature-store", "/v1/x")}");
        Assert.Contains("ECOM_KEY", Assert.Throws<SetupException>(() => installation.GetKey()).Message);
    }

    [Theory]
    [InlineData("ECOM_URL", 1)]
    [InlineData("ECOM_INGESTION_URL", 1)]
    [InlineData("ECOM_KEY", 0)]
    [InlineData("ECOM_POSTGRES", 0)]
    public void A_variable_of_an_existing_script_keeps_the_command_local(string variable, int expectedWarnings)
    {
        var warnings = new List<string>();

        Assert.Null(Installation.FindRemote(name => name == variable ? "http://127.0.0.1:8080" : null, warnings.Add));
        Assert.Equal(expectedWarnings, warnings.Count);
    }

    [Theory]
    [InlineData("{service}:8080")]
    [InlineData("shop.example/{service}")]
    [InlineData("https://shop.example/?service={service}")]
    public void An_invalid_template_is_rejected(string url) => Assert.StartsWith(
        "ECOM_URL is not a URL",
        Assert.Throws<SetupException>(() => Installation.FindRemote(name => name == "ECOM_URL" ? url : null)).Message);
}
