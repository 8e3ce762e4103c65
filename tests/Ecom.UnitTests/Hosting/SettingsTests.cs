using Ecom.FeatureStore;
using Ecom.Fraud;
using Ecom.Hosting;
using Ecom.Messaging;
using Ecom.Profiling;
using Ecom.Shops;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Hosting;

public sealed class SettingsTests
{
    [Fact]
    public void An_unknown_setting_is_refused_with_the_nearest_name()
    {
        AssertRefused<FeatureStoreOptions>(
            builder => builder.AddFeatureStore(), "FeatureStore:TrainingRows", "FeatureStore:MaxTrainingRows");
        AssertRefused<FraudOptions>(
            builder => builder.AddFraud(), "Fraud:Rings:MostCustomers", "Fraud:Rings:MaxCustomers");
        AssertRefused<MessagingOptions>(builder => builder.AddProfiling(), "Messaging:Subscribers", "Subscribers:0");
        AssertRefused<ShopOptions>(builder => builder.AddServiceDefaults("shop"), "Shop:Timzone", "Shop:TimeZone");
    }

    [Theory]
    [InlineData("PROFILING", "http://127.0.0.1:1", 200)]
    [InlineData("Profiling:Unset", "", 200)]
    [InlineData("PROFILING:MAXAUDIENCES", "7", 7)]
    public void Other_variables_do_not_stop_the_start(string name, string value, int audiences) => Assert.Equal(
        audiences, Read<ProfilingOptions>(builder => builder.AddProfiling(), name, value).MaxAudiences);

    private static void AssertRefused<T>(Action<WebApplicationBuilder> addService, string name, string nearest)
        where T : class
    {
        var error = Assert.Throws<OptionsValidationException>(() => Read<T>(addService, name, "7"));

        Assert.StartsWith($"{name} is not a setting.", error.Message, StringComparison.Ordinal);
        Assert.EndsWith($"{nearest}.", error.Message, StringComparison.Ordinal);
    }

    // Registers a service without starting it.
    private static T Read<T>(Action<WebApplicationBuilder> addService, string name, string value)
        where T : class
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Configuration["ConnectionStrings:Postgres"] = "Host=127.0.0.1";
        builder.Configuration["ConnectionStrings:Redis"] = "127.0.0.1";
        builder.Configuration["ConnectionStrings:RabbitMq"] = "amqp://127.0.0.1";
        builder.Configuration[name] = value;
        addService(builder);
        using var services = builder.Services.BuildServiceProvider();
        return services.GetRequiredService<IOptions<T>>().Value;
    }
}
