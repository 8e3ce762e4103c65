using System.Text;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Formats;
using Ecom.Ingestion.Vocabulary;

namespace Ecom.UnitTests.Ingestion;

/// <summary>In every format, personal data and consents are stored or reported as ignored in the result.</summary>
public sealed class SentConsentTests
{
    [Fact]
    public void Only_denied_withdraws_consent_and_other_values_are_reported()
    {
        var read = Google("""
            "user_id":"u","consent":{"a":"Granted","b":"denied","c":"CONSENT_UNSPECIFIED","d":7,"e":true,"f":null}
            """);

        Assert.Equal(
            [("a", true), ("b", false)],
            Read.Message<CustomerIdentified>(read).Consents.Select(one => (one.Purpose, one.Granted)));
        Assert.Equal(["$.consent.c", "$.consent.d", "$.consent.e"], read.Ignored.Select(one => one.Path));
        Assert.All(read.Ignored, one => Assert.Equal("value_unknown", one.Reason));
    }

    [Fact]
    public void Google_consent_of_a_browser_is_stored_for_the_browser()
    {
        var read = Google("""
            "client_id":"41.17","consent":{"ad_user_data":"DENIED"},
            "user_properties":{"city":{"value":"Cork"},"shoe":{"value":9},"phone":{"value":"+353211234567"}}
            """);

        var kept = Read.Message<CustomEvent>(read);
        Assert.Equal(("identify", "41.17"), (kept.Name, kept.AnonymousId));
        Assert.Equal(("Cork", "false"), (kept.Properties["city"], kept.Properties["consent_ad_user_data"]));
        Assert.Equal(["$.traits.shoe", "$.traits.phone"], read.Ignored.Select(one => one.Path));
    }

    [Fact]
    public void Google_consent_without_an_identity_is_rejected() =>
        Read.Rejected(Google(""" "consent":{"ad_user_data":"DENIED"} """), "missing_user", "$");

    [Theory]
    [InlineData(""" "consent":"DENIED" """, "$.consent")]
    [InlineData(""" "user_properties":[{"city":"Cork"}] """, "$.traits.user_properties")]
    [InlineData(""" "user_properties":{"city":{"string_value":"Cork"}} """, "$.traits.city")]
    public void Consent_in_another_format_is_reported(string sent, string path) =>
        Assert.Equal(path, Assert.Single(Google($""" "user_id":"u",{sent}""").Ignored).Path);

    [Theory]
    [InlineData("page", """{"traits":{"consents":[{"purpose":"a","granted":true}]}}""", "$.context.traits.consents")]
    [InlineData("identify", """{"consent":{"categoryPreferences":{"Advertising":true}}}""", "$.context.consent")]
    public void Consent_where_it_has_no_effect_is_reported(string type, string context, string path) => Assert.Equal(
        path, Assert.Single(Read.Json($$"""{"type":"{{type}}","userId":"u","context":{{context}} }""").Ignored).Path);

    [Fact]
    public void The_data_of_a_cloud_event_that_identifies_may_be_its_traits()
    {
        var formats = new CloudEvents(new EventVocabulary(new MoneyConverter("GBP", []), Read.Personal, 10, []));
        var json = """
            {"type":"shop.identify","data":{"userId":"u","city":"Cork","consents":[{"purpose":"a","granted":false}]}}
            """u8;

        var read = Read.Json(Encoding.UTF8.GetString(formats.Translate(json.ToArray()).Span));

        var sent = Read.Message<CustomerIdentified>(read);
        Assert.Equal(("Cork", false), (sent.City, Assert.Single(sent.Consents).Granted));
        Assert.Empty(read.Ignored);
    }

    private static ReadEvent Google(string fields) => Read.Json(Encoding.UTF8.GetString(Assert.Single(
        GoogleAnalytics.Translate(Encoding.UTF8.GetBytes($$"""{"events":[],{{fields}} }"""), 10).Events).Span));
}
