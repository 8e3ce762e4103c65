using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using Ecom.Console.Accounts;
using Ecom.Console.Notifications;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Notifications;

/// <summary>Messages reach those who may have them, once, and a failure is explained.</summary>
public sealed class NotificationDeliveryTests(Backends backends) : MailingConsoleTest(backends)
{
    [Fact]
    public async Task An_incident_arrives_once_despite_two_replicas_a_restart_and_servers_that_were_down()
    {
        Chat.Status = 503;
        await StartAsync();
        await StartAsync();
        await InviteAsync(Ann, Topic.Services, Topic.Summary);
        await PutAsync("channels/ops", new ChannelRequest([Topic.Services], Chat.Url));
        await PassAsync(0, 1);
        Assert.Empty(await ListStatesAsync());
        await PassAsync(1, 1);
        Assert.Equal("pending pending", await ListStatesAsync());
        Assert.Contains("The mail server does not answer", await Admin.GetStringAsync("/health/ready"));

        await StopAsync();
        Mail.Start();
        Chat.Status = 200;
        await StartAsync();
        await StartAsync();
        await PassAsync(120, 20, 20, 20);

        Assert.Equal("Training does not respond", Assert.Single(Mail.Received).Subject);
        Assert.StartsWith("Training does not respond\n", (string?)Assert.Single(Chat.Received)["text"]);
        Assert.Equal("sent sent", await ListStatesAsync());
        Assert.DoesNotContain("mail server", await Admin.GetStringAsync("/health/ready"));
    }

    [Fact]
    public async Task A_waiting_message_goes_only_to_those_who_may_and_want_to_have_it()
    {
        await StartAsync();
        foreach (var name in new[] { "ann", "demoted", "disabled", "removed", "tired", "unknown" })
        {
            await InviteAsync($"{name}@shop.example", Topic.Services);
        }

        await PassAsync(0, 1, 1);
        await Admin.PatchAsJsonAsync("/v1/people/demoted@shop.example", new PersonChange([Roles.Viewer]));
        await Admin.PatchAsJsonAsync("/v1/people/disabled@shop.example", new PersonChange(Disabled: true));
        await Admin.DeleteAsync("/v1/people/removed@shop.example");
        await PutAsync("people/tired@shop.example", new TopicsRequest([]));
        Mail.Start();
        await PassAsync(20);

        Assert.Equal(Ann, Assert.Single(Mail.Received).To.ToString());
        Assert.Equal("failed sent withdrawn withdrawn withdrawn", await ListStatesAsync());
    }

    [Fact]
    public async Task A_message_fails_after_three_days()
    {
        await StartAsync();
        await InviteAsync(Ann, Topic.Services);
        await PassAsync(0, 1, 1, 71 * 60);
        Assert.Equal("pending", await ListStatesAsync());
        await PassAsync(60);
        Assert.Equal("failed", await ListStatesAsync());
    }

    [Fact]
    public async Task Markup_and_line_breaks_stay_text()
    {
        const string Name = "<b>Café</b> & <!channel> @all [a](b)\r\nBcc: eve\u2028=?utf-8?q?x=0Ay?=";
        const string Line = "<b>Café</b> & <!channel> @all [a](b) Bcc: eve =?utf-8?q?x=0Ay?=";
        const string Escaped =
            "&lt;b&gt;Café&lt;/b&gt; &amp; &lt;!channel&gt; @\u200Ball [a]\u200B(b) Bcc: eve =?utf-8?q?x=0Ay?=";
        Mail.Start(tlsOnConnect: true);
        await StartAsync(("Console:Mail:Security", "Tls"));
        await InviteAsync(Ann, Topic.Reorders);
        await PutAsync("channels/ops", new ChannelRequest([Topic.Reorders], Chat.Url));

        var outbox = Host.Services.GetRequiredService<NotificationStore>();
        await outbox.AddAsync(new(Ann), Topic.Reorders, new(Name, [Name], "/"), default);
        await outbox.AddAsync(new(Channel: "ops"), Topic.Reorders, new(Name, [Name], "/"), default);
        await PassAsync(0);

        var (mail, chat) = (Assert.Single(Mail.Received), Assert.Single(Chat.Received));
        Assert.Equal($"{Escaped}\n\n{Escaped}", (string?)chat["text"]);
        Assert.False((bool)chat["mrkdwn"]!);
        Assert.StartsWith(Line, mail.TextBody);
        Assert.Null(mail.HtmlBody);
        Assert.Empty(mail.Bcc);
        Assert.Equal(Line, mail.Subject);
    }

    [Theory]
    [InlineData("Password", $"not-{MailServer.Password}", "rejected the user name or the password")]
    [InlineData("CaFile", null, "TLS with the mail server failed")]
    public async Task A_wrong_setting_is_explained_by_the_test_and_by_health(string name, string? value, string reason)
    {
        Mail.Start();
        await StartAsync(($"Console:Mail:{name}", value));
        await InviteAsync(Ann);

        string[] reports =
        [
            await SendTestAsync(), await Admin.GetStringAsync("/health/ready"),
            await Admin.GetStringAsync("/v1/notifications/setup"), string.Concat(Host.Log.Entries),
        ];

        Assert.All(reports, report => Assert.Contains(reason, report));
        Assert.All(reports, report => Assert.DoesNotContain(MailServer.Password, report));
        Assert.Empty(Mail.Received);
    }

    [Fact]
    public async Task A_channel_keeps_its_URL_secret_and_limits_its_tests()
    {
        var spans = new ConcurrentQueue<string>();
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "System.Net.Http",
            ActivityStopped = span => spans.Enqueue($"{span.GetTagItem("url.full")}"),
        };
        ActivitySource.AddActivityListener(listener);
        await StartAsync(("Telemetry:SampleRatio", "1"));
        await PutAsync("channels/ops", new ChannelRequest([], Chat.Url));
        await PutAsync("channels/ops", new ChannelRequest([Topic.Reorders]));
        for (var test = 0; test < 4; test++)
        {
            Assert.Empty(await SendTestAsync("channels/ops"));
        }

        Chat.Status = 404;
        Assert.Contains("status 404", await SendTestAsync("channels/ops"));
        Assert.Contains("at most 5 tests", await SendTestAsync("channels/ops"));
        var stored = await Host.Services.GetRequiredService<NpgsqlDataSource>()
            .QuerySingleAsync<string>("select encode(url, 'escape') from chat_channels", null, default);
        string[] texts =
        [
            stored, await Admin.GetStringAsync("/v1/notifications/setup"), await Admin.GetStringAsync("/v1/audit"),
            await Admin.GetStringAsync("/v1/notifications"), await Admin.GetStringAsync("/metrics"),
            .. Host.Log.Entries, .. spans,
        ];
        Assert.Contains(spans, url => url.EndsWith("channels/ops/test", StringComparison.Ordinal));
        Assert.All(texts, text => Assert.DoesNotContain(ChatServer.Secret, text));
    }

    [Theory]
    [InlineData("""{"code":19002,"msg":"params error, msg_type need"}""", "with error 19002")]
    [InlineData("""{"errcode":40008,"errmsg":"invalid message type"}""", "with error 40008")]
    [InlineData("""{"ok":false,"error":"invalid_payload"}""", "refused the message")]
    [InlineData("""{"code":0,"msg":"success"}""", "^$")]
    public async Task An_error_in_the_answer_of_a_chat_is_a_failure(string answer, string error)
    {
        await StartAsync();
        await PutAsync("channels/ops", new ChannelRequest([], Chat.Url));
        Chat.Answer = answer;

        Assert.Matches(error, await SendTestAsync("channels/ops"));
    }

    [Fact]
    public async Task Bad_choices_are_explained()
    {
        await StartAsync(("Console:Webhooks:AllowLoopback", "false"));
        await InviteAsync(Ann);
        (string Path, object Body, string Reason)[] requests =
        [
            ($"people/{Ann}", new TopicsRequest([Topic.UrgentCases]), "roles allow"),
            ($"people/{Ann}", new TopicsRequest([null!]), "topics"),
            ($"people/{Ann}", new TopicsRequest(), "topics"),
            ("channels/ops", new ChannelRequest(["weather"]), "Known topics"),
            ("channels/ops", new ChannelRequest([]), "needs the URL"),
            ("channels/o p", new ChannelRequest([]), "letters, digits"),
            ("channels/ops", new ChannelRequest([], $"https{Chat.Url[4..]}"), "public address"),
        ];
        foreach (var (path, body, reason) in requests)
        {
            using var response = await Admin.PutAsJsonAsync($"/v1/notifications/{path}", body);
            Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
            Assert.Contains(reason, await response.Content.ReadAsStringAsync());
        }
    }
}
