using Ecom.Contracts.Customers;
using Ecom.Ingestion;
using Ecom.Ingestion.Envelopes;

namespace Ecom.UnitTests.Ingestion;

/// <summary>Tests which traits are stored, and how the response reports the rest.</summary>
public sealed class TraitTests
{
    [Fact]
    public void Year_of_birth_gender_place_consent_and_own_traits_are_kept()
    {
        var read = Identify(new
        {
            birthday = "1985-03-31",
            gender = "F",
            address = new { country = "France", state = "Bretagne", city = " Brest " },
            consents = new object[]
            {
                new { purpose = "Marketing", granted = true, at = "2026-02-28T10:00:00+01:00" },
                new { purpose = "profiling", granted = false },
            },
            loyalty_level = "gold",
            newsletter = true,
        });

        var identified = Read.Message<CustomerIdentified>(read);
        Assert.Equal((1985, "female"), (identified.BirthYear, identified.Gender));
        Assert.Equal(("FR", "Bretagne", "Brest"), (identified.Country, identified.Region, identified.City));
        Assert.Equal(
            [
                new Consent { Purpose = "marketing", Granted = true, At = new(2026, 2, 28, 9, 0, 0, TimeSpan.Zero) },
                new Consent { Purpose = "profiling", Granted = false, At = Read.Now },
            ],
            identified.Consents);
        Assert.Equal(
            new Dictionary<string, string> { ["loyalty_level"] = "gold", ["newsletter"] = "true" }, identified.Traits);
        Assert.Empty(read.Ignored);
    }

    [Theory]
    [InlineData("1985", 1985)]
    [InlineData("1985-12-31T23:30:00-05:00", 1985)]
    [InlineData("2026-03-02", 2026)]
    [InlineData("1906-01-01", 1906)]
    public void The_year_of_birth_is_read_as_written(string birthday, int year) =>
        Assert.Equal(year, Read.Message<CustomerIdentified>(Identify(new { birthday })).BirthYear);

    [Theory]
    [InlineData("2026-03-03", "is in the future")]
    [InlineData("2027", "is in the future")]
    [InlineData("1905-12-31", "is more than 120 years ago")]
    [InlineData("0085-03-31", "is more than 120 years ago")]
    [InlineData("31/03/1985", "neither a year such as 1985 nor a date such as 1985-03-31")]
    [InlineData("1985-02-30", "neither a year such as 1985 nor a date such as 1985-03-31")]
    public void An_impossible_birth_date_is_rejected_with_the_reason(string birthday, string why)
    {
        var read = Identify(new { birthday, city = "Brest" });

        var identified = Read.Message<CustomerIdentified>(read);
        Assert.Equal(((int?)null, "Brest"), (identified.BirthYear, identified.City));
        Assert.Equal([new Rejection("birth_year_invalid", "$.traits.birthday", why)], read.Ignored);
    }

    [Fact]
    public void Every_dropped_trait_is_reported()
    {
        var read = Identify(new
        {
            name = "Ann", shoe_size = 38, gender = "yes", newsletter = new[] { 1 }, email = (string?)null,
            address = new { city = "Brest", street = "Rue de Siam" },
        });

        Assert.Equal("Brest", Read.Message<CustomerIdentified>(read).City);
        Assert.Equal(
            [
                "$.traits.address.street trait_not_kept", "$.traits.gender gender_unknown",
                "$.traits.name trait_not_kept", "$.traits.newsletter not_text", "$.traits.shoe_size trait_not_kept",
            ],
            read.Ignored.Select(value => $"{value.Path} {value.Reason}").Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_report_of_dropped_traits_is_limited_in_length()
    {
        var read = Identify(Enumerable.Range(0, 3_000).ToDictionary(i => $"t{i}", i => i));

        Assert.Equal(51, read.Ignored.Count);
        Assert.Equal("and 2950 more that are not kept", read.Ignored[^1].Detail);
    }

    [Theory]
    [InlineData("""{"granted":true}""", "purpose_missing", "$.traits.consents[0].purpose")]
    [InlineData("""{"purpose":"marketing"}""", "granted_missing", "$.traits.consents[0].granted")]
    [InlineData("""{"purpose":"marketing","granted":"no"}""", "not_a_boolean", "$.traits.consents[0].granted")]
    [InlineData("\"marketing\"", "not_an_object", "$.traits.consents[0]")]
    [InlineData(
        """{"purpose":"marketing","granted":true,"at":"2027-01-01"}""", "timestamp_in_future",
        "$.traits.consents[0].at")]
    public void An_unreadable_consent_is_reported_and_grants_nothing(string consent, string reason, string path)
    {
        var read = Read.Json($$$"""
            {"type":"identify","userId":"u","traits":{"city":"Brest","consents":[{{{consent}}}]}}
            """);

        var identified = Read.Message<CustomerIdentified>(read);
        Assert.Equal("Brest", identified.City);
        Assert.Contains(read.Ignored, value => (value.Reason, value.Path) == (reason, path));
        Assert.All(identified.Consents, one => Assert.True(!one.Granted || one.At <= Read.Now));
    }

    [Theory]
    [InlineData("""["email","sms"]""", 0)]
    [InlineData("\"yes\"", 0)]
    [InlineData("""[{"purpose":"marketing","granted":"no"}]""", 1)]
    public void Consents_in_a_custom_format_do_not_reject_the_event(string consents, int withdrawn)
    {
        var read = Read.Json($$$"""{"type":"identify","userId":"u","traits":{"consents":{{{consents}}}}}""");

        Assert.Equal(withdrawn, Read.Message<CustomerIdentified>(read).Consents.Count(one => !one.Granted));
        Assert.NotEmpty(read.Ignored);
    }

    [Fact]
    public void A_masked_field_of_a_rejected_event_is_not_read_as_a_value()
    {
        var rejected = Read.Json("""
            {"type":"identify","traits":{"city":"Brest","loyalty_level":"gold",
             "consents":[{"purpose":"marketing","granted":false}]}}
            """);
        var repaired = "{\"userId\":\"u\"," + rejected.Payload![1..];

        var read = Read.Json(repaired);

        var identified = Read.Message<CustomerIdentified>(read);
        Assert.Equal(((string?)null, 0), (identified.City, identified.Traits.Count));
        Assert.Equal(("marketing", false), (identified.Consents[0].Purpose, identified.Consents[0].Granted));
        Assert.Equal(["$.traits.city", "$.traits.loyalty_level"], read.Ignored.Select(value => value.Path).Order());
    }

    [Theory]
    [InlineData("loyalty_level", true)]
    [InlineData("email", false)]
    [InlineData("birthday", false)]
    [InlineData("first_name", false)]
    [InlineData("shoe-size", false)]
    public void Settings_cannot_keep_a_trait_that_is_personal_or_has_an_invalid_name(string name, bool fits) =>
        Assert.Equal(fits, new IngestionOptions { Traits = [name] }.HasValidTraits);

    private static ReadEvent Identify(object traits) => Read.Event(new { type = "identify", userId = "u", traits });
}
