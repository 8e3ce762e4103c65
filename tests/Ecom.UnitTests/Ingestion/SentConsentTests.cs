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
    public void Only_denied_is_a_refusal_and_other_values_are_named()
    {
        var read = Google("""
            "user_id":"u","consent":{"a":"Granted","b":"denied","c":"CONSENT_UNSPECIFIED","d":7,"e":true,"f":null}
            """);

        Assert.Equal(
            [("a", true), ("b", false)],
            Read.Message<CustomerIdentified>(read).Consents.Select(one => (one.Purpose, one.Granted)));
        Assert.Equal(["$.consent.c", "$.consent.d", "$.consent.e"], read.LeftOut.Select(one => one.Path));
        Assert.All(read.LeftOut, one => Assert.Equal("value_unknown", one.Reason));
    }

    [Fact]
    public void What_google_says_of_a_browser_is_kept_for_the_browser()
    {
        var read = Google("""
            "client_id":"41.17","consent":{"ad_user_data":"DENIED"},
            "user_properties":{"city":{"value":"Cork"},"shoe":{"value":9},"phone":{"value":"+353211234567"}}
            """);

        var kept = Read.Message<CustomEvent>(read);
        Assert.Equal(("identify", "41.17"), (kept.Name, kept.AnonymousId));
        Assert.Equal(("Cork", "false"), (kept.Properties["city"], kept.Properties["consent_ad_user_data"]));
        Assert.Equal(["$.traits.shoe", "$.traits.phone"], read.LeftOut.Select(one => one.Path));
    }

    [Fact]
    public void What_google_says_of_nobody_is_rejected() =>
        Read.Rejected(Google(""" "consent":{"ad_user_data":"DENIED"} """), "missing_user", "$");

    [Theory]
    [InlineData(""" "consent":"DENIED" """, "$.consent")]
    [InlineData(""" "user_properties":[{"city":"Cork"}] """, "$.traits.user_properties")]
    [InlineData(""" "user_properties":{"city":{"string_value":"Cork"}} """, "$.traits.city")]
    public void Other_forms_than_that_of_google_are_named(string said, string path) =>
        Assert.Equal(path, Assert.Single(Google($""" "user_id":"u",{said}""").LeftOut).Path);

    [Theory]
    [InlineData("page", """{"traits":{"consents":[{"purpose":"a","granted":true}]}}""", "$.context.traits.consents")]
    [InlineData("identify", """{"consent":{"categoryPreferences":{"Advertising":true}}}""", "$.context.consent")]
    public void Consent_where_it_has_no_effect_is_named(string type, string context, string path) => Assert.Equal(
        path, Assert.Single(Read.Json($$"""{"type":"{{type}}","userId":"u","context":{{context}} }""").LeftOut).Path);

    [Fact]
    public void The_data_of_a_cloud_event_that_identifies_may_be_its_traits()
    {
        var formats = new CloudEvents(new EventVocabulary(new MoneyConverter("GBP", []), Read.Personal, 10, []));
        var json = """
            {"type":"shop.identify","data":{"userId":"u","city":"Cork","consents":[{"purpose":"a","granted":false}]}}
            """u8;

        var read = Read.Json(Encoding.UTF8.GetString(formats.Translate(json.ToArray()).Span));

        var said = Read.Message<CustomerIdentified>(read);
        Assert.Equal(("Cork", false), (said.City, Assert.Single(said.Consents).Granted));
        Assert.Empty(read.LeftOut);
    }

    private static ReadEvent Google(string fields) => Read.Json(Encoding.UTF8.GetString(Assert.Single(
        GoogleAnalytics.Translate(Encoding.UTF8.GetBytes($$"""{"events":[],{{fields}} }"""), 10).Events).Span));
}
