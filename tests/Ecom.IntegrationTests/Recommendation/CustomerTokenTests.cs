using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>A page with a public key requests Ann's lists.</summary>
public sealed class CustomerTokenTests(WholePageTests.TeaShop shop) : IClassFixture<WholePageTests.TeaShop>
{
    private const string Route = "/v1/customer-token-secret";

    [Fact]
    public async Task Only_a_valid_token_gets_a_customers_lists()
    {
        var secret = await RotateAsync(0);

        await ExpectAsync(Sign("ann", secret), isPersonal: true);
        await ExpectAsync(Sign("bob", secret), isPersonal: false);
        await ExpectAsync("", isPersonal: false);
        await ExpectAsync(Sign("ann", secret, hours: -1), false, "customerToken=expired");
        await ExpectAsync("ann" + Sign("bob", secret)[3..], false, "customerToken=invalid_signature");
        await ExpectAsync("ann", false, "customerToken=malformed");
    }

    [Fact]
    public async Task A_token_unlocks_no_other_customer_and_nothing_for_a_viewer()
    {
        var secret = await RotateAsync(0);
        var query = $"?placement=recently-viewed&customerId=ann&customerToken={Sign("bob", secret)}";

        Assert.Equal((false, "customerId"), Describe(await SendAsync("collect", query)));
        Assert.Equal((true, "customerToken=other_customer"), Describe(await SendAsync("read", query)));
        Assert.Equal(
            (false, "customerToken"), Describe(await SendAsync("view", $"?customerToken={Sign("ann", secret)}")));
        var batch = await SendAsync(
            "collect", "/batch", new { placements = new[] { new { customerToken = Sign("ann", secret) } } });
        Assert.Equal(400, (int)batch["results"]![0]!["error"]!["status"]!);
    }

    [Fact]
    public async Task An_administrator_rotates_the_secret_with_or_without_an_overlap()
    {
        var (first, second) = (await RotateAsync(0), await RotateAsync(24));
        await ExpectAsync(Sign("ann", first), isPersonal: true);
        await ExpectAsync(Sign("ann", second), isPersonal: true);

        await RotateAsync(0);

        await ExpectAsync(Sign("ann", first), false, "customerToken=invalid_signature");
        await ExpectAsync(Sign("ann", second), false, "customerToken=invalid_signature");
        using var refused = await shop.Host.Ops.PostAsJsonAsync(Route, new { });
        Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
    }

    [Fact]
    public async Task No_trace_has_a_token_and_the_secret_cannot_be_read_again()
    {
        var (secret, trace) = (await RotateAsync(0), ActivityTraceId.CreateRandom());
        var (token, spans) = (Sign("ann", secret), new ConcurrentQueue<Activity>());
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "Microsoft.AspNetCore",
            ActivityStopped = spans.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        using var admin = shop.Host.Service.CreateClient("admin");
        using var page = new Activity("page");
        page.SetParentId(trace, ActivitySpanId.CreateRandom(), ActivityTraceFlags.Recorded).Start();

        await admin.GetStringAsync($"/v1/recommendations?customerToken={token}");

        await Eventually.BeTrueAsync(() => Task.FromResult(spans.Any(span => span.TraceId == trace)));
        var tags = string.Concat(spans.First(span => span.TraceId == trace).TagObjects);
        Assert.Contains("customerToken=Redacted", tags, StringComparison.Ordinal);
        Assert.DoesNotContain(token[^64..], tags, StringComparison.Ordinal);
        await using var database = await shop.Host.ConnectAsync();
        var stored = await database.ExecuteScalarAsync<string>(
            "select encode(secret, 'escape') from customer_token_secret", null, default);
        var audit = await admin.GetStringAsync("/v1/audit?subject=customer-token-secret");
        Assert.Contains("overlapHours", audit, StringComparison.Ordinal);
        Assert.DoesNotContain(secret, stored + audit + await admin.GetStringAsync(Route), StringComparison.Ordinal);
    }

    private static string Sign(string customerId, string secret, int hours = 24)
    {
        var payload = $"{customerId}.{DateTimeOffset.UtcNow.AddHours(hours).ToUnixTimeSeconds()}";
        var signature = HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes(payload));
        return $"{payload}.{Convert.ToHexStringLower(signature)}";
    }

    private static (bool IsPersonal, string Ignored) Describe(JsonNode response) =>
        ((bool)response["personalised"]!, string.Join(' ', response["ignored"]?.AsArray().GetValues<string>() ?? []));

    private async Task ExpectAsync(string customerToken, bool isPersonal, string ignored = "")
    {
        string[] productIds = ["tool1", "tea1"];
        var batch = await SendAsync("collect", "/batch", new { customerToken, placements = new[] { new { } } });
        JsonNode[] responses =
        [
            await SendAsync("collect", $"?anonymousId={Guid.NewGuid()}&strict=true&customerToken={customerToken}"),
            await SendAsync("collect", "/rank", new { customerToken, productIds }),
            batch["results"]![0]!,
        ];

        Assert.All(responses, response => Assert.Equal((isPersonal, ignored), Describe(response)));
        Assert.All(responses, response => Assert.NotEmpty(response["items"]!.AsArray()));
    }

    private async Task<JsonNode> SendAsync(string scope, string path, object? body = null)
    {
        using var client = shop.Host.Service.CreateClient(scope);
        using var response = body is null
            ? await client.GetAsync($"/v1/recommendations{path}")
            : await client.PostAsJsonAsync($"/v1/recommendations{path}", body);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!;
    }

    private async Task<string> RotateAsync(int overlapHours)
    {
        using var admin = shop.Host.Service.CreateClient("admin");
        using var response = await admin.PostAsJsonAsync(Route, new { overlapHours });
        return (string)(await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!["secret"]!;
    }
}
