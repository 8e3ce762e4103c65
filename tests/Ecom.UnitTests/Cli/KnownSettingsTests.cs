using Ecom.Cli.Services;

namespace Ecom.UnitTests.Cli;

/// <summary>Reads the programs of all services, as they were built with these tests.</summary>
public sealed class KnownSettingsTests
{
    private static readonly Lazy<KnownSettings> _known = new(KnownSettings.FromPrograms);

    [Theory]
    [InlineData("Ingestion__BaseCurrency")]
    [InlineData("ingestion__basecurrency")]
    [InlineData("Ingestion__Rates__0__Rate")]
    [InlineData("Fraud__Rules__device_ring__Enabled")]
    [InlineData("FeatureStore__MaxTrainingRows")]
    [InlineData("fraud__rings__maxcustomers")]
    [InlineData("Messaging__Subscribers__3")]
    [InlineData("Keys__DefaultRequestsPerSecond")]
    [InlineData("Retention__InboxDays")]
    public void A_setting_that_a_service_reads_is_known(string variable) => Assert.Null(_known.Value.Suggest(variable));

    [Theory]
    [InlineData("Ingestion__BaseCurency", "Ingestion__BaseCurrency")]
    [InlineData("Ingestoin__BaseCurrency", "Ingestion__BaseCurrency")]
    [InlineData("Ingestion__BaseCurrency__Code", "Ingestion__BaseCurrency")]
    [InlineData("Ingestion__Rates__1__Curency", "Ingestion__Rates__1__Currency")]
    [InlineData("Fraud__Rules__device_ring__Wen", "Fraud__Rules__device_ring__When")]
    [InlineData("FeatureStore__TrainingRows", "FeatureStore__MaxTrainingRows")]
    [InlineData("Retention__InboxDay", "Retention__InboxDays")]
    public void For_a_misspelt_name_the_nearest_one_is_found(string variable, string nearest) =>
        Assert.Equal(nearest, _known.Value.Suggest(variable));

    [Fact]
    public void A_misspelt_section_suggests_the_right_one() =>
        Assert.StartsWith("Fraud__Rings__", _known.Value.Suggest("Fraud__Rnigs__X"), StringComparison.Ordinal);

    [Theory]
    [InlineData("Fraud", true)]
    [InlineData("Frued", true)]
    [InlineData("npm_config", false)]
    [InlineData("GIT", false)]
    public void Variables_of_other_programs_are_left_alone(string section, bool concerns) =>
        Assert.Equal(concerns, _known.Value.MatchesSection(section));
}
