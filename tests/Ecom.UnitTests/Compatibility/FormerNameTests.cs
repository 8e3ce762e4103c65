using System.Text.Json;
using Ecom.Client;
using Ecom.Contracts.Catalogue;
using Ecom.FeatureStore;
using Ecom.Fraud;
using Ecom.Messaging;
using Ecom.Profiling;
using Ecom.Recommendation;
using Ecom.Training;
using MassTransit.Serialization;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Compatibility;

/// <summary>A released name has the same effect as the name that replaced it.</summary>
public sealed class FormerNameTests
{
    [Theory]
    [InlineData("FeatureStore", "TrainingRows", "MaxTrainingRows", "7")]
    [InlineData("Fraud:Model", "JudgedPayments", "MaxEvaluatedPayments", "700")]
    [InlineData("Fraud:Model", "LeastPayments", "MinDriftPayments", "70")]
    [InlineData("Fraud:Rings", "CampaignFrom", "MinCampaignCustomers", "7")]
    [InlineData("Fraud:Rings", "MostCustomers", "MaxCustomers", "70")]
    [InlineData("Fraud:Rings", "MostCustomersPerAddress", "MaxCustomersPerAddress", "7")]
    [InlineData("Fraud:Rings", "MostCustomersPerCard", "MaxCustomersPerCard", "7")]
    [InlineData("Fraud:Rings", "MostCustomersPerDevice", "MaxCustomersPerDevice", "7")]
    [InlineData("Messaging", "ConsumerPatience", "MissingConsumerTimeout", "00:00:07")]
    [InlineData("Messaging", "GatheredMessages", "ConcurrentBatchedMessages", "7")]
    [InlineData("Profiling", "LongestItemSet", "MaxItemSetSize", "7")]
    [InlineData("Profiling", "MostAudiences", "MaxAudiences", "7")]
    [InlineData("Profiling", "MostItemSets", "MaxItemSets", "7000")]
    [InlineData("Recommendation", "LeaveOutBought", "ExcludeBought", "False")]
    [InlineData("Recommendation", "LongestAnswer", "MaxProductsPerResponse", "7")]
    [InlineData("Recommendation", "MeasuredAnswers", "MinResponsesPerMeasurement", "7")]
    [InlineData("Recommendation", "OutcomePatience", "AttributionDelay", "00:00:07")]
    [InlineData("Recommendation", "RedisPatience", "RedisTimeout", "00:00:07")]
    [InlineData("Recommendation", "SlowAnswer", "SlowResponseThreshold", "00:00:07")]
    [InlineData("Training", "RetrainCheck", "RetrainCheckInterval", "00:00:07")]
    [InlineData("Training", "RunLimit", "RunTimeout", "00:00:07")]
    [InlineData("Training", "RunsAtOnce", "MaxConcurrentRuns", "7")]
    public void A_service_reads_a_setting_under_both_names_and_prefers_the_new_one(
        string section, string former, string current, string value)
    {
        var (formerKey, key) = ($"{section}:{former}", $"{section}:{current}");

        Assert.Equal(value, ReadSetting(key, (key, value)));
        Assert.Equal(value, ReadSetting(key, (formerKey.ToUpperInvariant(), value)));
        Assert.Equal(value, ReadSetting(key, (key, value), (formerKey, "ignored")));
    }

    [Theory]
    [InlineData("Fraud:Rings:MaxCustomers")]
    [InlineData("Profiling:MaxAudiences")]
    [InlineData("Recommendation:RedisTimeout")]
    [InlineData("Training:RunTimeout")]
    public void A_variable_that_is_named_like_a_section_is_ignored(string key) =>
        Assert.Equal(ReadSetting(key), ReadSetting(key, (key.Split(':')[0].ToUpperInvariant(), "http://127.0.0.1:1")));

    [Fact]
    public void Fraud_still_rejects_an_unknown_setting()
    {
        var error = Assert.Throws<InvalidOperationException>(
            () => ReadSetting("Fraud:ReviewAt", ("Fraud:Rings:MostCustomer", "7")));

        Assert.Contains("MostCustomer", error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Former_client_properties_set_the_new_ones()
    {
        var (minute, day) = (TimeSpan.FromMinutes(1), TimeSpan.FromDays(1));
        var options = new EcomClientOptions
        {
            EmptyWhenAway = true,
            PatientTimeout = minute,
            RememberedAnswers = 7,
            RememberedFor = day,
        };

        Assert.True(options.ReturnEmptyWhenUnavailable);
        Assert.Equal(
            (minute, 7, day), (options.BackgroundTimeout, options.FallbackCacheSize, options.FallbackCacheDuration));
        Assert.Equal(
            new PriceLimits { MaxChange = 0.1, MinMargin = 0.4, MaxUnits = 7 },
            new PriceLimits { MostChange = 0.1, LeastMargin = 0.4, MostUnits = 7 });
    }

    [Fact]
    public void A_released_product_message_has_its_stock_time_under_the_new_name()
    {
        var product = JsonSerializer.Deserialize<ProductChanged>(
            Repository.Read("tests/Ecom.UnitTests/Contracts/Catalogue.ProductChanged.2.json"),
            SystemTextJsonMessageSerializer.Options)!;

        Assert.Equal(new DateTimeOffset(2026, 2, 28, 18, 0, 0, TimeSpan.Zero), product.StockReportedAt);
    }

    // Registers a service without starting it. Each setting comes from a configuration source of its own.
    private static string? ReadSetting(string key, params (string Key, string Value)[] settings)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Configuration["ConnectionStrings:Postgres"] = "Host=127.0.0.1";
        builder.Configuration["ConnectionStrings:Redis"] = "127.0.0.1";
        builder.Configuration["ConnectionStrings:RabbitMq"] = "amqp://127.0.0.1";
        foreach (var (name, value) in settings)
        {
            builder.Configuration.AddInMemoryCollection([new(name, value)]);
        }

        var path = key.Split(':');
        object options = path[0] switch
        {
            "FeatureStore" => Resolve<FeatureStoreOptions>(() => builder.AddFeatureStore()),
            "Fraud" => Resolve<FraudOptions>(builder.AddFraud),
            "Messaging" => Resolve<MessagingOptions>(builder.AddProfiling),
            "Profiling" => Resolve<ProfilingOptions>(builder.AddProfiling),
            "Recommendation" => Resolve<RecommendationOptions>(builder.AddRecommendation),
            _ => Resolve<TrainingOptions>(() => builder.AddTraining()),
        };
        return path[1..].Aggregate(options, (owner, name) => owner.GetType().GetProperty(name)!.GetValue(owner)!)
            .ToString();

        T Resolve<T>(Action addService)
            where T : class
        {
            addService();
            using var services = builder.Services.BuildServiceProvider();
            return services.GetRequiredService<IOptions<T>>().Value;
        }
    }
}
