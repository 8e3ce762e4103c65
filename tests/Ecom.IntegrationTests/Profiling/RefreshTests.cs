using Ecom.Api.Profiling;
using Ecom.Messaging;
using Ecom.Profiling.Behaviour;
using Ecom.Profiling.Profiles;
using Ecom.Profiling.Refresh;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Tests changes to customers while their profiles are being computed.</summary>
public sealed class RefreshTests(Backends backends) : ProfilingFixture(backends)
{
    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task Events_are_not_blocked_by_a_refresh_and_appear_in_the_next_one()
    {
        await RecordAsync(Order("o1", "ann", Now));
        await using var refresh = await BeginRefreshAsync("ann");

        await RecordAsync(Order("o2", "ann", Now));
        await RecordAsync(Cancellation("o1", customer: null, Now));
        await RecordAsync(Refund("r1", "o2", "ann", Now));
        await RecordAsync(Visit("ann", Now));
        await RecordAsync(Identified("ann", "GB", Now));
        Assert.False(refresh.IsOver);
        await refresh.EndAsync();

        await WaitForProfileAsync("ann", p => p is { Orders: 1, Refunded: 300, Views: 2, Country: "GB" });
    }

    [Fact]
    public async Task A_customer_who_is_erased_during_a_refresh_does_not_come_back()
    {
        await RecordAsync(Order("o1", "ann", Now));
        await using var refresh = await BeginRefreshAsync("ann");

        await PublishAsync(Erased("ann", Now));
        await Eventually.BeTrueAsync(async () => await CountAsync("customers where customer_id = 'ann'") == 0);
        await RecordAsync(Order("o2", "bob", Now));
        Assert.False(refresh.IsOver);
        await refresh.EndAsync();

        await WaitForProfileAsync("ann", p => p.Orders == -1);
        await DrainAsync();
        await using var redis = await ConnectionMultiplexer.ConnectAsync(Redis);
        Assert.False(await redis.GetDatabase().KeyExistsAsync("profiling:profile:{ann}"));
        Assert.Equal(0, await CountAsync("changed_customers where customer_id = 'ann'"));
    }

    private Task RecordAsync(object message) =>
        Service.Services.GetRequiredService<CustomerHistoryWriter>()
            .RecordAsync(new InboxEntry("test", Guid.NewGuid()), message, CancellationToken.None)
            .WaitAsync(_timeout);

    /// <summary>
    /// Starts a refresh and holds it after it has computed the customer's profile, before it writes to Redis.
    /// </summary>
    private async Task<HeldRefresh> BeginRefreshAsync(string customer)
    {
        // The service's own refresh may claim the customer first, in which case another change is needed.
        while (true)
        {
            var refresh = new HeldRefresh(
                Service.Services.GetRequiredService<ProfileStore>(),
                Service.Services.GetRequiredService<ProfileCache>());
            if (await refresh.HasTakenAsync(customer))
            {
                return refresh;
            }

            await refresh.EndAsync().ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            await Service.Services.GetRequiredService<ChangedCustomerStore>().MarkAllAsync(CancellationToken.None);
        }
    }

    private sealed class HeldRefresh : IAsyncDisposable
    {
        private readonly TaskCompletionSource<IReadOnlyList<CustomerProfile>> _computed = new();
        private readonly TaskCompletionSource _released = new();
        private readonly Task<IReadOnlyList<string>> _refresh;

        public HeldRefresh(ProfileStore profiles, ProfileCache cache) => _refresh = profiles.RefreshAsync(
            after: "",
            DueMarks.AllButVisits,
            count: 10,
            profile => profile,
            async made =>
            {
                _computed.SetResult(made);
                await _released.Task;
                await cache.WriteAsync(made);
            },
            _ => [],
            CancellationToken.None);

        public bool IsOver => _refresh.IsCompleted;

        public async Task<bool> HasTakenAsync(string customer)
        {
            await Task.WhenAny(_computed.Task, _refresh);
            return _computed.Task.IsCompleted
                && (await _computed.Task).Any(profile => profile.CustomerId == customer);
        }

        public async Task EndAsync()
        {
            _released.TrySetResult();
            await _refresh;
        }

        public async ValueTask DisposeAsync() => await EndAsync();
    }
}
