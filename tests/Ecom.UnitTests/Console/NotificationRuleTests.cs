using System.Globalization;
using Ecom.Console.Notifications;

namespace Ecom.UnitTests.Console;

/// <summary>When a message is due, how long it is, and which mail settings are refused.</summary>
public sealed class NotificationRuleTests
{
    // Each word is a check, ten minutes after the one before. Each letter is a finding.
    [Theory]
    [InlineData(Topic.Services, "a a - -", "- - - -")]
    [InlineData(Topic.Services, "a - a - a - a a a", "- - - - a - - - -")]
    [InlineData(Topic.Services, "a a ab ab ab ab", "- - ab - - -")]
    [InlineData(Topic.Services, "a a a - - - - - - a a a", "- - a - - - - - - - - -")]
    [InlineData(Topic.Services, "a a a - - - - - - - a a a", "- - a - - - - - - - - - a")]
    [InlineData(Topic.UrgentCases, "a ab abc abcd abc abc abc abc", "a - - - - - bc -")]
    public void An_incident_is_one_message(string topic, string checks, string messages)
    {
        var incidents = new Incidents();

        var told = checks.Split(' ').Select((found, step) => incidents.Observe(
            Topic.Find(topic)!,
            [.. found.Trim('-').Select(key => $"{key}")],
            DateTimeOffset.UnixEpoch.AddMinutes(10 * step)));

        Assert.Equal(messages, string.Join(' ', told.Select(keys => string.Concat(keys.Order().DefaultIfEmpty("-")))));
    }

    [Theory]
    [InlineData(Topic.Summary, "2026-03-23T08:00+01:00", "2026-03-30T07:59+02:00", 0)]
    [InlineData(Topic.Summary, "2026-03-30T07:59+02:00", "2026-03-30T08:00+02:00", 1)]
    [InlineData(Topic.Reorders, "2026-10-24T08:00+02:00", "2026-10-25T07:59+01:00", 0)]
    [InlineData(Topic.Reorders, "2026-10-25T07:59+01:00", "2026-10-25T08:00+01:00", 1)]
    public void A_period_begins_at_eight_in_the_shop(string topic, string from, string to, long periods)
    {
        long Get(string time) => Topic.Find(topic)!.GetPeriod(DateTimeOffset.Parse(time, CultureInfo.InvariantCulture));

        Assert.Equal(periods, Get(to) - Get(from));
    }

    [Fact]
    public void A_message_lists_ten_findings_and_counts_the_rest()
    {
        var message = Finding.ToMessage([.. Enumerable.Range(1, 25).Select(id => new Finding("", $"Mug {id}", "/"))]);

        Assert.Equal("Mug 1, and 24 more", message.Subject);
        Assert.Equal("The console lists 15 more.", Assert.Single(message.Lines.Skip(10)));
    }

    [Theory]
    [InlineData("smtp.shop.example:587", "a@shop.example", "x", "Console:Mail:Host")]
    [InlineData("smtp.shop.example", "ecom", "x", "Console:Mail:From")]
    [InlineData("smtp.shop.example", null, "x", "Console:Mail:From")]
    [InlineData("smtp.shop.example", "a@shop.example", "", "Console:Mail:User")]
    [InlineData("smtp.shop.example", "a@shop.example", "x", "Console:Mail:Security")]
    [InlineData("localhost", "a@shop.example", "x", null)]
    public void A_wrong_mail_setting_is_named(string host, string? from, string password, string? setting) =>
        Assert.Equal(
            setting,
            new MailOptions { Host = host, From = from, User = "a", Password = password, Security = MailSecurity.None }
                .Validate()?.Split(' ')[0]);
}
