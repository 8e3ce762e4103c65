using System.Diagnostics;
using Ecom.Hosting.Telemetry;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Ecom.UnitTests.Hosting;

public sealed class LogLineFormatterTests
{
    private static readonly FakeTimeProvider _clock = new(new DateTimeOffset(2026, 3, 4, 5, 6, 7, 89, TimeSpan.Zero));

    [Fact]
    public void A_message_is_one_line_that_names_its_trace()
    {
        using var activity = new Activity("order").SetIdFormat(ActivityIdFormat.W3C).Start();

        var error = new InvalidOperationException("first\nsecond");
        var line = Write("Order 1\r\n2026-03-04T05:06:07.089Z fail: forged", error);

        Assert.Equal(
            "2026-03-04T05:06:07.089Z warn: Ecom.Shop[7] Order 1 2026-03-04T05:06:07.089Z fail: forged "
            + $"System.InvalidOperationException: first second trace={activity.TraceId}{Environment.NewLine}",
            line);
    }

    [Fact]
    public void A_message_outside_a_trace_names_none() =>
        Assert.EndsWith($"Ecom.Shop[7] Started{Environment.NewLine}", Write("Started", null), StringComparison.Ordinal);

    [Fact]
    public void Retries_of_messages_are_logged_once_for_each_kind_of_failure_in_ten_minutes()
    {
        var clock = new FakeTimeProvider();
        var log = new LogLineFormatter(clock);

        Assert.NotEmpty(Write("R-RETRY queue 1", new TimeoutException(), log));
        Assert.Empty(Write("R-RETRY queue 2", new TimeoutException(), log));
        Assert.NotEmpty(Write("R-RETRY queue 3", new IOException(), log));
        Assert.NotEmpty(Write("R-FAULT queue 2", new TimeoutException(), log));
        clock.Advance(TimeSpan.FromMinutes(10));
        Assert.NotEmpty(Write("R-RETRY queue 4", new TimeoutException(), log));
    }

    private static string Write(string message, Exception? error, LogLineFormatter? log = null)
    {
        using var writer = new StringWriter();
        var entry = new LogEntry<string>(LogLevel.Warning, "Ecom.Shop", 7, message, error, (text, _) => text);
        (log ?? new LogLineFormatter(_clock)).Write(entry, scopeProvider: null, writer);
        return writer.ToString();
    }
}
