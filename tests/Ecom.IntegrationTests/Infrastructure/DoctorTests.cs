using System.Diagnostics;
using System.Text.Json.Nodes;
using Ecom.Cli.Commands;
using Ecom.Cli.Doctor;
using Ecom.Cli.Infrastructure;
using Ecom.Testing.Infrastructure;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

public sealed class DoctorTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task The_command_passes_good_servers_and_fails_on_wrong_passwords_without_printing_them()
    {
        const string Wrong = "n0t-the-passw0rd";
        var (postgres, redis) = (backends.PostgresAdministrator, await backends.CreateRedisDatabaseAsync());
        var broker = await backends.CreateVirtualHostAsync();

        var good = await RunAsync(postgres, redis, broker, "--json");
        var bad = await RunAsync(
            $"{postgres};Password={Wrong}",
            $"{redis},user=nobody,password={Wrong},connectTimeout=1000",
            new UriBuilder(broker) { Password = Wrong }.Uri);

        Assert.True(good.ExitCode == 0, good.Output);
        Assert.Equal(
            ["postgres ok", "redis ok", "rabbitmq ok"],
            JsonNode.Parse(good.Output)!.AsArray()
                .Where(one => $"{one!["check"]}" == "rights").Select(one => $"{one!["server"]} {one["status"]}"));
        Assert.Equal(1, bad.ExitCode);
        Assert.True(bad.Output.Split("sign-in:").Length == 4, bad.Output);
        Assert.DoesNotContain(Wrong, bad.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Missing_rights_and_connections_in_PostgreSQL_come_with_a_fix()
    {
        var role = (await backends.CreateEmptyDatabaseAsync("trial")).ConnectionString;

        var findings = await DoctorCommand.CheckAsync(new GivenAddresses { Postgres = role }, 100, default);

        Assert.Matches(@"alter role \w+_owner createdb createrole", findings.Single(one => one.Check == "rights").Fix);
        Assert.Matches("at least 9013,", findings.Single(one => one.Check == "max_connections").Fix);
    }

    [Fact]
    public async Task Eviction_and_missing_rights_in_Redis_are_found_and_no_key_stays()
    {
        var own = await backends.StartOwnRedisAsync();
        await using var redis = await ConnectionMultiplexer.ConnectAsync($"{own.Configuration},allowAdmin=true");
        var server = redis.GetServers()[0];

        Assert.Empty(await CheckAsync("-@dangerous +info +role +config|get +bgrewriteaof"));
        Assert.Equal(["Warning info"], await CheckAsync("-info"));
        Assert.Equal(["Warning config"], await CheckAsync("-config"));
        foreach (var rule in new[] { "-@scripting", "-del", "-zadd", "-multi", "resetkeys ~fraud:*" })
        {
            Assert.Equal(["Error rights"], await CheckAsync(rule));
        }

        await server.ConfigSetAsync("maxmemory-policy", "volatile-lru");
        Assert.Equal(["Warning eviction"], await CheckAsync("+@all"));
        Assert.Equal(0, await server.DatabaseSizeAsync());

        async Task<IEnumerable<string>> CheckAsync(string rules)
        {
            object[] arguments = [.. $"SETUSER shop reset on >secret ~* &* +@all {rules}".Split(' ')];
            await server.ExecuteAsync("ACL", arguments);
            var given = new GivenAddresses { Redis = $"{own.Configuration},user=shop,password=secret" };
            return (await DoctorCommand.CheckAsync(given, 1, default))
                .Where(one => one is { Server: "redis", Check: not "version", Status: not FindingStatus.Ok })
                .Select(one => $"{one.Status} {one.Check}");
        }
    }

    [Theory]
    [Trait("Category", "System")]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Redis_with_Sentinel_or_as_a_cluster_passes(bool hasSentinel)
    {
        var redis = hasSentinel
            ? (await backends.StartOwnRedisSentinelAsync()).Configuration
            : (await backends.StartOwnRedisClusterAsync()).Configuration;

        var findings = await DoctorCommand.CheckAsync(new GivenAddresses { Redis = redis }, 1, default);

        Assert.DoesNotContain(findings, one => one.Status == FindingStatus.Error);
        Assert.Contains(findings, one => one is { Check: "eviction", Status: FindingStatus.Ok });
    }

    [Theory]
    [InlineData("configure")]
    [InlineData("write")]
    [InlineData("read")]
    public async Task A_missing_permission_in_RabbitMQ_is_found(string permission)
    {
        var broker = await backends.CreateVirtualHostAsync();
        await backends.SetPermissionsAsync(broker, except: permission);

        var findings = await DoctorCommand.CheckAsync(new GivenAddresses { RabbitMq = $"{broker}" }, 1, default);

        Assert.Matches("set_permissions -p test-", findings.Single(one => one.Status == FindingStatus.Error).Fix);
    }

    [Theory]
    [InlineData("rabbitmq", "3.9.0", "Error")]
    [InlineData("rabbitmq", "3.10.8", "Warning")]
    [InlineData("rabbitmq", "4.3.0", "Ok")]
    [InlineData("postgres", "14.20", "Warning")]
    [InlineData("postgres", "15.0", "Ok")]
    [InlineData("redis", "7.0.15", "Warning")]
    [InlineData("redis", "7.4.1", "Ok")]
    [InlineData("valkey", "8.0.1", "Ok")]
    public void A_version_whose_support_has_ended_gets_a_warning(string server, string version, string status)
    {
        var report = new ServerReport(server) { Today = new DateOnly(2027, 1, 1) };

        report.RequireVersion("node", Version.Parse(version), new Version(3, 10));

        Assert.Equal(status, $"{Assert.Single(report.Findings).Status}");
    }

    private static Task<CommandResult> RunAsync(string postgres, string redis, Uri broker, params string[] options) =>
        ExternalCommand.TryRunAsync(
            new ProcessStartInfo("dotnet", [typeof(DoctorCommand).Assembly.Location, "doctor", .. options])
            {
                Environment = { ["ECOM_POSTGRES"] = postgres, ["ECOM_REDIS"] = redis, ["ECOM_RABBITMQ"] = $"{broker}" },
            },
            _ => { },
            default);
}
