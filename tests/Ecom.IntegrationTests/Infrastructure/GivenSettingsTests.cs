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
    private static readonly KnownSettings _known = KnownSettings.FromPrograms();

    private readonly InstanceDirectory _instance = new(Directory.CreateTempSubdirectory("ecom-").FullName);

    [Fact]
    public void A_setting_applies_to_the_service_that_reads_it_and_a_common_one_to_all()
    {
        var given = Given((Currency, "EUR"), ("Retention__InboxDays", "7"), ("HOME", "/"), ("__TOOL", "1"));

        Assert.Equal([Currency, "Retention__InboxDays"], given.GetSettings(_ingestion).Keys.Order());
        Assert.Equal(["Retention__InboxDays"], given.GetSettings(_fraud).Keys);
    }

    [Fact]
    public async Task A_running_service_keeps_omitted_settings_and_no_value_is_written()
    {
        var first = Given((Ahead, "17"));
        first.Save(GetSettings(first));
        Run(first.GetSettings(_ingestion));

        var second = Given();
        Assert.Equal("17", second.GetSettings(_ingestion)[Ahead]);
        Assert.Empty(second.Save(GetSettings(second)));
        Assert.Equal("9", Given((Ahead, "9")).GetSettings(_ingestion)[Ahead]);
        Assert.DoesNotContain("17", await File.ReadAllTextAsync(Path.Combine(_instance.Root, "settings.json")));

        await StopAsync();
        var third = Given();
        Assert.Empty(third.GetSettings(_ingestion));
        Assert.Equal([Ahead], third.Save(GetSettings(third)));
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
    public void Retention_and_shop_settings_survive_a_reboot_until_replaced(string service, string name)
    {
        var first = Given((name, "3000"), (Ahead, "17"));
        first.Save(GetSettings(first));

        var second = Given();
        Assert.Equal("3000", GetSettings(second)[service][name]);
        Assert.Equal([$"{name}=3000"], second.Kept);
        Assert.Equal([Ahead], second.Save(GetSettings(second)));

        var third = Given((name.ToUpperInvariant(), "900"));
        third.Save(GetSettings(third));
        Assert.Empty(third.Kept);
        Assert.Equal(["900"], GetSettings(Given())[service].Values);
    }

    [Theory]
    [InlineData("Ingestion__Rates__1__Currency", "Ingestion__Rates__0__Currency", false)]
    [InlineData(Currency, "Shop__BaseCurrency", false)]
    [InlineData("Shop__BaseCurrency", "Fraud__BaseCurrency", true)]
    [InlineData(Currency, "Shop__Name", true)]
    public void Stored_rates_and_currencies_do_not_mix_with_new_ones(string kept, string given, bool stays)
    {
        var first = Given((kept, "EUR"));
        first.Save(GetSettings(first));

        Assert.Equal(stays, Given((given, "CHF")).GetSettings(_ingestion).ContainsKey(kept));
    }

    [Fact]
    public void A_system_that_was_started_before_names_were_remembered_keeps_its_settings()
    {
        Run(new Dictionary<string, string> { [Currency] = "EUR", ["Messaging__Subscribers__0"] = "gone" });

        Assert.Equal([Currency], Given().GetSettings(_ingestion).Keys);
    }

    [Fact]
    public void An_unknown_setting_is_rejected_with_the_closest_name()
    {
        var rejected = Assert.Throws<SetupException>(() => Given(("Ingestion__BaseCurency", "EUR")));

        Assert.Contains(
            $"Ingestion__BaseCurency is not a setting of a service. The nearest one is {Currency}.", rejected.Message);
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await StopAsync();
        Directory.Delete(_instance.Root, recursive: true);
    }

    private GivenSettings Given(params (string Name, string Value)[] variables) => new(
        _instance, variables.ToDictionary(given => given.Name, given => given.Value), () => _known);

    private static Dictionary<string, IReadOnlyDictionary<string, string>> GetSettings(GivenSettings settings) =>
        ServiceDefinition.All.ToDictionary(service => service.Name, settings.GetSettings);

    private void Run(IReadOnlyDictionary<string, string> environment) => _instance.Processes.Start(new DetachedStart
    {
        Name = _ingestion.Name,
        Command = ["sleep", "60"],
        LogPath = _instance.GetLogPath(_ingestion.Name),
        WorkingDirectory = _instance.Root,
        Environment = environment,
    });

    private Task StopAsync() => _instance.Processes.StopAsync(
        _ingestion.Name, InstanceProcesses.Terminate, TimeSpan.FromSeconds(5), default);
}
