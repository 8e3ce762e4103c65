using Dapper;
using Ecom.Api.Profiling;
using Ecom.Profiling.Predictions;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Npgsql;
using StackExchange.Redis;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>After a Redis crash, only the most recently written profiles are rebuilt.</summary>
public sealed class ProfileRepairTests(Backends backends) : ProfilingFixture(backends)
{
    private const string Stale = "stale";
    private static readonly string[] _customers = ["buyer", "predicted", "quiet"];

    private static readonly ScoredCustomer _prediction = new()
    {
        CustomerId = "predicted",
        ModelVersion = 1,
        BuysWithin30Days = 0,
        BuysWithin90Days = 0,
        ExpectedSpend = 0,
        AtRisk = 0,
        MadeAt = Now,
    };

    private OwnRedis _own = null!;

    protected override TimeProvider Clock { get; } = new FastStopwatch();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Only_newer_profiles_are_rebuilt_unless_the_database_was_restored(bool isRestored)
    {
        await using var database = new NpgsqlConnection(Database);
        await database.OpenAsync();
        await Task.WhenAll(_customers.Select(customer => PublishAsync(Order(customer, customer, Now))));
        await Eventually.BeTrueAsync(async () => await CountAsync("audience_clock where aged_on is not null") == 1);
        await SettleAsync();
        await ScoredCustomerStore.SaveAsync(database, [_prediction], default);
        var older = await CopyWithStaleProfilesAsync(
            await database.ExecuteScalarAsync<long>("select last_value + 2 from positions"));
        await PublishAsync(Order("again", "buyer", Now));
        await SettleAsync();
        await ScoredCustomerStore.SaveAsync(database, [_prediction], default);
        var epoch = await database.ExecuteScalarAsync<string>("select redis_epoch from audience_clock");

        await _own.KillAsync();
        await database.ExecuteAsync("select setval('positions', 1) where @isRestored", new { isRestored });
        _own.ReplaceFiles(older);
        await _own.StartAsync();

        await Eventually.BeTrueAsync(
            async () => await CountAsync($"audience_clock where redis_epoch = '{epoch}'") == 0);
        await SettleAsync();
        await using var redis = await ConnectionMultiplexer.ConnectAsync(_own.Configuration);
        Assert.Equal(
            isRestored ? [] : ["quiet"],
            _customers.Where(customer => redis.GetDatabase().StringGet(GetKey(customer)) == Stale));
        await WaitForProfileAsync("buyer", profile => profile.Orders == 2);
    }

    protected override async Task<string> StartRedisAsync(Backends backends)
    {
        _own = await backends.StartOwnRedisAsync();
        return _own.Configuration;
    }

    private static string GetKey(string customer) => $"profiling:profile:{{{customer}}}";

    private async Task<Dictionary<string, byte[]>> CopyWithStaleProfilesAsync(long position)
    {
        await using var redis = await ConnectionMultiplexer.ConnectAsync(_own.Configuration);
        await Task.WhenAll(_customers.Select(customer => redis.GetDatabase().StringSetAsync(GetKey(customer), Stale)));
        await Eventually.ReadAsync(
            () => redis.GetDatabase().StringGetAsync("profiling:position"),
            checkpoint => long.TryParse(checkpoint.ToString().Split(' ')[0], out var number) && number > position);
        return _own.ReadFiles();
    }

    // Makes checkpoints follow each other within a second.
    private sealed class FastStopwatch : TimeProvider
    {
        public override long TimestampFrequency => base.TimestampFrequency / 30;
    }
}
