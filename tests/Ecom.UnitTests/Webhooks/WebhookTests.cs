using System.Net;
using System.Security.Cryptography;
using System.Text;
using Ecom.Hosting;
using Ecom.Shops.Privacy;
using Ecom.Webhooks;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Webhooks;

/// <summary>Tests webhook signatures, retry schedules, secrets and permitted targets.</summary>
public sealed class WebhookTests
{
    [Fact]
    public void A_signature_proves_time_and_body_with_each_live_secret()
    {
        var at = DateTimeOffset.FromUnixTimeSeconds(1_767_225_600);
        var header = WebhookSignature.Compute(["new", "old"], at, "{\"a\":1}");
        string[] proofs = [.. new[] { "new", "old" }.Select(secret => Convert.ToHexStringLower(
            HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), "1767225600.{\"a\":1}"u8)))];
        Assert.Equal($"t=1767225600,v1={proofs[0]},v1={proofs[1]}", header);
        Assert.NotEqual(header, WebhookSignature.Compute(["new", "old"], at.AddSeconds(1), "{\"a\":1}"));
    }

    [Theory]
    [InlineData(429, "120", 120)]
    [InlineData(503, "Thu, 01 Jan 2026 00:05:00 GMT", 300)]
    [InlineData(503, "Thu, 01 Jan 2026 00:05:00 GMT", 60, "Thu, 01 Jan 2026 00:04:00 GMT")]
    [InlineData(429, "999999999", 3_600)]
    [InlineData(503, "Fri, 31 Dec 9999 23:59:59 GMT", 3_600)]
    [InlineData(503, "Wed, 31 Dec 2025 23:00:00 GMT", null)]
    [InlineData(429, "-5", null)]
    [InlineData(429, "soon", null)]
    [InlineData(202, "120", null)]
    public void Retry_after_is_read_as_seconds_or_a_date_and_capped(
        int status, string retryAfter, int? seconds, string? date = null)
    {
        using var response = new HttpResponseMessage((HttpStatusCode)status);
        response.Headers.TryAddWithoutValidation("Retry-After", retryAfter);
        response.Headers.TryAddWithoutValidation("Date", date);

        var delay = RetrySchedule.GetRequestedDelay(response, new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero));

        Assert.Equal(seconds, (int?)delay?.TotalSeconds);
    }

    [Fact]
    public void Retries_grow_over_more_than_a_day_and_end()
    {
        var waits = Enumerable.Range(1, 20).Select(RetrySchedule.After).ToArray();
        var taken = waits.TakeWhile(wait => wait is not null).Select(wait => wait!.Value).ToArray();
        Assert.Equal(10, taken.Length);
        Assert.Equal(taken.Order(), taken);
        Assert.True(taken.Aggregate(TimeSpan.Zero, (sum, wait) => sum + wait) >= TimeSpan.FromHours(24));
        Assert.All(waits.Skip(taken.Length), Assert.Null);
    }

    [Theory]
    [InlineData("https://hooks.example.com/fraud?x=1", true)]
    [InlineData("https://8.8.8.8/x", true)]
    [InlineData("http://hooks.example.com/", false)]
    [InlineData("ftp://hooks.example.com/", false)]
    [InlineData("https://user:pass@hooks.example.com/", false)]
    [InlineData("https://hooks.example.com/#x", false)]
    [InlineData("https://localhost/", false)]
    [InlineData("http://127.0.0.1/", false)]
    [InlineData("https://169.254.169.254/latest/meta-data", false)]
    [InlineData("https://10.1.2.3/", false)]
    [InlineData("https://[::1]/", false)]
    [InlineData("https://[::ffff:10.0.0.1]/", false)]
    [InlineData("/relative", false)]
    [InlineData("", false)]
    [InlineData(null, false)]
    public void Only_public_https_urls_are_accepted(string? url, bool isAccepted) =>
        Assert.Equal(isAccepted, WebhookTarget.Validate(url, new WebhookOptions()) is null);

    [Fact]
    public void Loopback_is_accepted_when_configured_and_then_with_http_too()
    {
        var options = new WebhookOptions { AllowLoopback = true };
        Assert.Null(WebhookTarget.Validate("http://127.0.0.1:5000/x", options));
        Assert.NotNull(WebhookTarget.Validate("http://hooks.example.com/", options));
        Assert.NotNull(WebhookTarget.Validate("https://10.1.2.3/", options));
    }

    [Theory]
    [InlineData("1.1.1.1", true, true)]
    [InlineData("2606:4700::1111", true, true)]
    [InlineData("192.168.1.1", false, true)]
    [InlineData("172.31.0.1", false, true)]
    [InlineData("fd00::1", false, true)]
    [InlineData("127.0.0.1", false, false)]
    [InlineData("0.0.0.0", false, false)]
    [InlineData("100.64.0.1", false, false)]
    [InlineData("169.254.169.254", false, false)]
    [InlineData("::ffff:169.254.169.254", false, false)]
    [InlineData("64:ff9b::a00:1", false, false)]
    [InlineData("fe80::1", false, false)]
    [InlineData("224.0.0.1", false, false)]
    [InlineData("255.255.255.255", false, false)]
    public void Resolved_addresses_are_checked_too(string address, bool isPublic, bool isPrivateAtMost)
    {
        Assert.Equal(isPublic, WebhookTarget.IsAllowed(IPAddress.Parse(address), new WebhookOptions()));
        Assert.Equal(isPrivateAtMost, WebhookTarget.IsAllowed(
            IPAddress.Parse(address), new WebhookOptions { AllowPrivateNetworks = true }));
    }

    [Fact]
    public void Secrets_are_encrypted_and_a_change_is_noticed()
    {
        var secrets = CreateSecrets("fraud");
        var secret = WebhookSecrets.Generate();
        var stored = secrets.Encrypt(secret);
        Assert.Equal(secret, secrets.Decrypt(stored));
        Assert.NotEqual(stored, secrets.Encrypt(secret));
        Assert.DoesNotContain(secret, Encoding.Latin1.GetString(stored), StringComparison.Ordinal);
        Assert.ThrowsAny<CryptographicException>(() => CreateSecrets("profiling").Decrypt(stored));
        stored[^1] ^= 1;
        Assert.ThrowsAny<CryptographicException>(() => secrets.Decrypt(stored));
    }

    [Fact]
    public async Task A_secret_that_cannot_be_read_is_a_failed_attempt_that_says_what_to_do()
    {
        var secrets = CreateSecrets("fraud");
        using var sender = new WebhookSender(new WebhookOptions(), secrets, TimeProvider.System);
        var attempt = await sender.SendAsync(
            new DueDelivery
            {
                DeliveryId = Guid.NewGuid(),
                Url = "https://hooks.invalid/",
                Secret = new byte[64],
                PreviousSecret = null,
                PreviousUntil = null,
                Attempts = 0,
                EventId = Guid.NewGuid(),
                Position = 1,
                Kind = "alert.raised",
                Version = 1,
                At = TimeProvider.System.GetUtcNow(),
                Body = "{}",
            },
            CancellationToken.None);

        Assert.False(attempt.IsDelivered);
        Assert.Contains("Rotate", attempt.Error, StringComparison.Ordinal);
    }

    private static WebhookSecrets CreateSecrets(string service) => new(
        Options.Create(new PrivacyOptions { HashKey = Convert.ToBase64String(new byte[32]) }),
        new ServiceIdentity(service));
}
