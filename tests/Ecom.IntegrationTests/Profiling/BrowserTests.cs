using System.Net;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>A customer's activity before signing in counts for that customer.</summary>
public sealed class BrowserTests(Backends backends) : ProfilingFixture(backends)
{
    [Fact]
    public async Task Browser_activity_is_added_once_whichever_message_comes_first()
    {
        var visit = Visit(null, Now.AddDays(-1), browser: "laptop");
        var visitId = Guid.NewGuid();
        await PublishAsync(Order("o1", null, Now.AddDays(-2), pounds: 50, browser: "laptop"));
        await PublishAsync(Refund("r1", "o1", null, Now, pounds: 5, browser: "laptop"));
        await PublishAsync(visit, visitId);
        await PublishAsync(Visit("ann", Now.AddDays(-3), browser: "laptop"));
        await ReadProfileAsync("ann", p => p is { Views: 2, Orders: 0 });
        await PublishAsync(Identified("ann", null, Now, browser: "laptop"));
        await PublishAsync(Identified("ann", null, Now, browser: "phone"));
        await ReadProfileAsync("ann", p => p is { Orders: 1, Spent: 5_000, Refunded: 500, Views: 4, Carts: 2 });

        await PublishAsync(Identified("ann", "GB", Now, browser: "laptop"));
        await PublishAsync(visit, visitId);
        await PublishAsync(Order("o2", null, Now, pounds: 7, browser: "phone"));
        await PublishAsync(Visit(null, Now, browser: "phone"));
        await PublishAsync(Visit(null, Now.AddDays(1), browser: "phone", bot: true));

        var profile = await ReadProfileAsync("ann", p => p is { Country: "GB", Orders: 2, Views: 6 });
        Assert.Equal((5_700L, 500L, 3L, Now), (profile.Spent, profile.Refunded, profile.Carts, profile.LastSeenAt));
        await PublishAsync(Cancellation("o1", null, Now));
        await ReadProfileAsync("ann", p => p is { Orders: 1, Spent: 700, Refunded: 0 });
    }

    [Fact]
    public async Task Erasure_permanently_removes_the_browser_history_too()
    {
        await PublishAsync(Order("o1", null, Now, browser: "shared"));
        await PublishAsync(Refund("r1", "o1", null, Now, browser: "shared"));
        await PublishAsync(Visit(null, Now, browser: "shared"));
        await PublishAsync(Identified("ann", null, Now, browser: "shared"));
        await PublishAsync(Identified("bob", null, Now.AddDays(1), browser: "shared"));
        await PublishAsync(Order("o2", "bob", Now, pounds: 2, browser: "shared"));
        await ReadProfileAsync("ann", p => p is { Orders: 1, Refunded: 300, Views: 2 });
        await ReadProfileAsync("bob", p => p is { Orders: 1, Refunded: 0, Views: 0 });

        await PublishAsync(Erased("ann", Now, "shared"));
        await ConsumedAsync();
        await ReadProfileAsync("bob", p => p is { Orders: 1, Spent: 200, Refunded: 0, Views: 0 });
        await PublishAsync(Visit(null, Now, browser: "shared"));
        await PublishAsync(Order("o3", null, Now, browser: "shared"));
        await PublishAsync(Identified("bob", "GB", Now, browser: "shared"));
        await PublishAsync(Order("o4", "bob", Now, pounds: 2, browser: "shared"));

        await ReadProfileAsync("bob", p => p is { Orders: 2, Spent: 400, Country: "GB" });
        Assert.Equal(4, await CountAsync("orders"));
        Assert.Equal(0, await CountAsync("browsers") + await CountAsync("customer_browsers"));
        Assert.Equal(0, await CountAsync("events") + await CountAsync("sign_ins"));
        Assert.Equal(0, await CountAsync("orders where anonymous_id is not null") + await CountAsync("refunds"));
        await Eventually.ReadAsync(
            async () =>
            {
                using var response = await Service.CreateClient("read").GetAsync("/v1/customers/ann/profile");
                return response.StatusCode;
            },
            status => status == HttpStatusCode.NotFound);
    }
}
