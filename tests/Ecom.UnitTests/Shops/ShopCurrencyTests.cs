using Ecom.Hosting;
using Ecom.Shops;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Shops;

public sealed class ShopCurrencyTests
{
    [Fact]
    public void The_shops_currency_counts_where_a_service_has_none_of_its_own()
    {
        string ReadCurrency(string service) =>
            Build("JPY", service, "--Fraud:BaseCurrency=EUR").Services.GetRequiredService<Shop>().BaseCurrency;

        Assert.Equal("JPY", ReadCurrency("ingestion"));
        Assert.Equal("JPY", ReadCurrency("forecasting"));
        Assert.Equal("EUR", ReadCurrency("fraud"));
    }

    [Fact]
    public void An_invalid_currency_is_rejected()
    {
        Assert.Equal(0, Build("JPY", "test").Services.GetRequiredService<Shop>().MinorDigits);

        var rejected = Assert.Throws<OptionsValidationException>(
            () => Build("YEN", "test").Services.GetRequiredService<Shop>());
        Assert.Contains("such as EUR", rejected.Message, StringComparison.Ordinal);
    }

    private static WebApplication Build(string currency, string service, params string[] others)
    {
        var builder = WebApplication.CreateBuilder([$"--Shop:BaseCurrency={currency}", .. others]);
        builder.AddServiceDefaults(service);
        return builder.Build();
    }
}
