using System.Globalization;
using System.Text.Json;

namespace Ecom.UnitTests.Import;

public sealed class ImportedConsentTests : IDisposable
{
    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void A_withdrawal_in_a_customer_list_counts_from_the_file_date_and_beats_an_earlier_order()
    {
        var consent = ReadConsent(WriteList("2026-04-01"), WriteOrder("2026-03-05", "yes"));

        Assert.False(consent.GetProperty("granted").GetBoolean());
        Assert.Equal(new(2026, 4, 1, 0, 0, 0, TimeSpan.Zero), consent.GetProperty("at").GetDateTimeOffset());
    }

    [Fact]
    public void The_state_in_a_later_order_does_not_end_the_lists_withdrawal() => Assert.False(
        ReadConsent(WriteList("2026-02-01"), WriteOrder("2026-03-05", "yes")).GetProperty("granted").GetBoolean());

    [Theory]
    [InlineData("no", "SUBSCRIBED", true)]
    [InlineData("yes", "UNSUBSCRIBED", false)]
    public void Of_several_files_the_latest_dated_decision_counts(string listed, string decided, bool granted)
    {
        var tool = _files.Write(
            "profiles.csv",
            "Email,Email Marketing Consent,Email Marketing Consent Timestamp\n"
            + $"a@x.example,{decided},2026-03-01 10:00:00\n");

        var consent = ReadConsent(WriteList("2026-02-01", listed), tool, WriteOrder("2026-03-05", "yes"));

        Assert.Equal(granted, consent.GetProperty("granted").GetBoolean());
        Assert.Equal(new(2026, 3, 1, 10, 0, 0, TimeSpan.Zero), consent.GetProperty("at").GetDateTimeOffset());
    }

    [Fact]
    public void A_repeated_withdrawal_is_a_duplicate_only_if_it_has_the_same_date()
    {
        string ReadId(string file) => ReadIdentify(file).GetProperty("messageId").GetString()!;

        Assert.Equal(ReadId(WriteList("2026-02-01")), ReadId(WriteList("2026-02-01")));
        Assert.NotEqual(ReadId(WriteList("2026-02-01")), ReadId(WriteList("2026-02-20")));
        Assert.NotEqual(ReadId(WriteOrder("2026-02-01", "no")), ReadId(WriteOrder("2026-02-20", "no")));
    }

    [Theory]
    [InlineData("SUBSCRIBED,2026-03-01 10:00:00,[],", "True 03-01 10:00")]
    [InlineData("UNSUBSCRIBED,2026-03-01 10:00:00,,", "False 03-01 10:00")]
    [InlineData("UNSUBSCRIBED,,,", "False 06-01 00:00")]
    [InlineData("NEVER_SUBSCRIBED,,,", null)]
    [InlineData("Never subscribed,,['USER_SUPPRESSED'],2026-04-02 09:00:00", null)]
    [InlineData("SUBSCRIBED,2026-03-01 10:00:00,['HARD_BOUNCE'],2026-04-02 09:00:00", "True 03-01 10:00")]
    [InlineData("SUBSCRIBED,2026-03-01 10:00:00,['SPAM_COMPLAINT'],['2026-04-02 09:00:00']", "False 04-02 09:00")]
    public void Klaviyos_export_states_only_the_persons_own_choice(string row, string? expected) => Assert.Equal(
        expected,
        ShowConsent("Email,Email Marketing Consent,Email Marketing Consent Timestamp,Email Suppressions,"
            + $"Email Suppressions Timestamp\na@x.example,{row}\n"));

    [Theory]
    [InlineData(";['sms_marketing', 'email_marketing'];", "True undated")]
    [InlineData("Yes;['email_marketing'];['sms_marketing']", "True undated")]
    [InlineData("Yes;;['email_marketing']", "False 04-03 00:00")]
    [InlineData("No;['email_marketing'];", null)]
    [InlineData(";['sms_marketing'];", null)]
    public void Brevos_export_states_the_consent_to_mail(string row, string? expected) => Assert.Equal(
        expected,
        ShowConsent("EMAIL;ADDED_TIME;MODIFIED_TIME;DOUBLE_OPT-IN;_SUBSCRIBED;_BLOCKLISTED\n"
            + $"a@x.example;01-03-2026;02-04-2026;{row}\n"));

    private string? ShowConsent(string text)
    {
        var path = _files.Write("contacts.csv", text);
        File.SetLastWriteTimeUtc(path, ShopFiles.Now.UtcDateTime);
        return ReadIdentify(path).GetProperty("traits").TryGetProperty("consents", out var all)
            ? $"{all[0].GetProperty("granted")} "
                + (all[0].TryGetProperty("at", out var at) ? $"{at.GetDateTimeOffset():MM-dd HH:mm}" : "undated")
            : null;
    }

    private string WriteList(string day, string state = "no")
    {
        var path = _files.Write(
            "customers.csv", $"Email,Accepts Email Marketing,Total Spent,Total Orders\na@x.example,{state},5.00,1\n");
        File.SetLastWriteTimeUtc(path, DateTime.Parse(day, CultureInfo.InvariantCulture));
        return path;
    }

    private string WriteOrder(string day, string marketing) => _files.Write("orders.csv", ShopFiles.Transpose($"""
        Name              | #1001
        Email             | a@x.example
        Financial Status  | paid
        Accepts Marketing | {marketing}
        Currency          | GBP
        Total             | 5.00
        Created at        | {day} 10:00:00 +0000
        Lineitem quantity | 1
        Lineitem name     | Mug
        Lineitem price    | 5.00
        Lineitem sku      | MUG
        """));

    private JsonElement ReadIdentify(params string[] files) =>
        ShopFiles.Events(_files.Read(files)).Single(sent => sent.GetProperty("type").GetString() == "identify");

    private JsonElement ReadConsent(params string[] files) =>
        ReadIdentify(files).GetProperty("traits").GetProperty("consents")[0];
}
