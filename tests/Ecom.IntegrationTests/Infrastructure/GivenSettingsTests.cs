using System.Runtime.Versioning;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

[SupportedOSPlatform("linux")]
public sealed class GivenSettingsTests : IAsyncLifetime
{
    private const string Currency = "Ingestion__BaseCurrency";
    private const string Ahead = "Ingestion__PartitionDaysAhead";

    private static readonly ServiceDefinition _ingestion = ServiceDefinition.All.Single(s => s.Name == "ingestion");
    private static readonly ServiceDefinition _fraud = ServiceDefinition.All.Single(s => s.Name == "fraud");

    private readonly InstanceDirectory _instance = new(Directory.CreateTempSubdirectory("ecom-").FullName);

    [Fact]
    public void A_setting_concerns_the_service_that_reads_it_and_a_common_one_all()
    {
        var given = Given((Currency, "EUR"), ("Retention__InboxDays", "7"), ("HOME", "/"), ("__TOOL", "1"));

        Assert.Equal([Currency, "Retention__InboxDays"], given.For(_ingestion).Keys.Order());
        Assert.Equal(["Retention__InboxDays"], given.For(_fraud).Keys);
    }

    [Fact]
    public async Task A_running_service_keeps_what_is_not_given_again_and_no_value_is_written()
    {
        var first = Given((Ahead, "17"));
        first.Remember(SettingsOf(first));
        Run(first.For(_ingestion));

        var second = Given();
        Assert.Equal("17", second.For(_ingestion)[Ahead]);
        Assert.Empty(second.Remember(SettingsOf(second)));
        Assert.Equal("9", Given((Ahead, "9")).For(_ingestion)[Ahead]);
        Assert.DoesNotContain("17", await File.ReadAllTextAsync(Path.Combine(_instance.Root, "settings.json")));

        await StopAsync();
        var third = Given();
        Assert.Empty(third.For(_ingestion));
        Assert.Equal([Ahead], third.Remember(SettingsOf(third)));
    }

    [Theory]
    [InlineData("ingestion", "Ingestion__KeepLogDays")]
    [InlineData("feature-store", "FeatureStore__KeepEventDays")]
    [InlineData("recommendation", "Recommendation__MetricDays")]
    [InlineData("console", "Console__RetentionDays")]
    [InlineData("fraud", "Retention__FailedDays")]
    [InlineData("ingestion", Currency)]
    [InlineData("ingestion", "Ingestion__Rates__0__Rate")]
    [InlineData("forecasting", "Shop__TimeZone")]
    public void Retention_and_the_shop_outlast_a_reboot_until_another_is_given(string service, string name)
    {
        var first = Given((name, "3000"), (Ahead, "17"));
        first.Remember(SettingsOf(first));

        var second = Given();
        Assert.Equal("3000", SettingsOf(second)[service][name]);
        Assert.Equal([$"{name}=3000"], second.Kept);
        Assert.Equal([Ahead], second.Remember(SettingsOf(second)));

        var third = Given((name.ToUpperInvariant(), "900"));
        third.Remember(SettingsOf(third));
        Assert.Empty(third.Kept);
        Assert.Equal(["900"], SettingsOf(Given())[service].Values);
    }

    [Theory]
    [InlineData("Ingestion__Rates__1__Currency", "Ingestion__Rates__0__Currency", false)]
    [InlineData(Currency, "Shop__BaseCurrency", false)]
    [InlineData("Shop__BaseCurrency", "Fraud__BaseCurrency", true)]
    [InlineData(Currency, "Shop__Name", true)]
    public void Kept_rates_and_currencies_do_not_mix_with_new_ones(string kept, string given, bool stays)
    {
        var first = Given((kept, "EUR"));
        first.Remember(SettingsOf(first));

        Assert.Equal(stays, Given((given, "CHF")).For(_ingestion).ContainsKey(kept));
    }

    [Fact]
    public void A_system_that_was_started_before_names_were_remembered_keeps_its_settings()
    {
        Run(new Dictionary<string, string> { [Currency] = "EUR", ["Messaging__Subscribers__0"] = "gone" });

        Assert.Equal([Currency], Given().For(_ingestion).Keys);
    }

    [Fact]
    public void A_name_that_no_service_knows_is_refused_with_the_nearest_one()
    {
        var refused = Assert.Throws<SetupException>(() => Given(("Ingestion__BaseCurency", "EUR")));

        Assert.Contains(
            $"Ingestion__BaseCurency is not a setting of a service. The nearest one is {Currency}.", refused.Message);
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await StopAsync();
        Directory.Delete(_instance.Root, recursive: true);
    }

    private GivenSettings Given(params (string Name, string Value)[] variables) => new(
        _instance, variables.ToDictionary(given => given.Name, given => given.Value), KnownSettings.OfPrograms);

    private static Dictionary<string, IReadOnlyDictionary<string, string>> SettingsOf(GivenSettings settings) =>
        ServiceDefinition.All.ToDictionary(service => service.Name, settings.For);

    private void Run(IReadOnlyDictionary<string, string> environment) => _instance.Processes.Start(new DetachedStart
    {
        Name = _ingestion.Name,
        Command = ["sleep", "60"],
        LogPath = _instance.LogOf(_ingestion.Name),
        WorkingDirectory = _instance.Root,
        Environment = environment,
    });

    private Task StopAsync() => _instance.Processes.StopAsync(
        _ingestion.Name, OwnProcesses.Terminate, TimeSpan.FromSeconds(5), default);
}
