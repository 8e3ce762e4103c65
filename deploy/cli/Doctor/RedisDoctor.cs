using System.Net;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using StackExchange.Redis;

namespace Ecom.Cli.Doctor;

/// <summary>Checks Redis. It writes test keys in a script that also deletes them.</summary>
internal sealed class RedisDoctor(ServerReport report)
{
    // DEL comes first, so that a user who may not delete writes nothing.
    private const string TryCommands = """
        for _, command in ipairs({
            {'del'}, {'get'}, {'pexpire', 1}, {'hgetall'}, {'zcard'}, {'set', 1}, {'hset', 1, 1}, {'zadd', 1, 1}}) do
            redis.call(command[1], KEYS[1], unpack(command, 2))
            redis.call('del', KEYS[1])
        end
        """;

    public async Task RunAsync(string connectionString, CancellationToken cancellation)
    {
        var options = RedisAddress.Parse(connectionString);
        (options.AllowAdmin, options.AbortOnConnectFail, options.IncludeDetailInExceptions) = (true, true, false);
        if (!await ProbeAsync(options, RedisAddress.FindCaFile(connectionString), cancellation))
        {
            return;
        }

        try
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(options);
            await CheckRightsAsync(redis.GetDatabase());
            foreach (var server in redis.GetServers().Where(server => server.IsConnected))
            {
                await CheckServerAsync(server, EndPointCollection.ToString(server.EndPoint));
            }
        }
        catch (Exception error) when (error is RedisException or TimeoutException)
        {
            report.Fail(
                "sign-in",
                ServerCertificate.DescribeFailure(error) ?? "Redis rejects the connection or has no primary.",
                $"Check user, password, ssl and, with Sentinel, serviceName in {report.Variable}.");
        }
    }

    private async Task<bool> ProbeAsync(ConfigurationOptions options, string? caFile, CancellationToken cancellation)
    {
        var defaultPort = options.ServiceName is not null ? 26379 : options.Ssl ? 6380 : 6379;
        var isUsable = false;
        foreach (var endpoint in options.EndPoints)
        {
            var probe = new NodeProbe(report, ServerAddress.Read(EndPointCollection.ToString(endpoint), defaultPort))
            {
                Validator = options.Ssl ? ServerCertificate.CreateValidator("Redis", caFile) : null,
                CertificateHost = options.SslHost,
                TlsSetting = "ssl=true",
                CaSetting = "cacertfile=/path/to/ca.pem",
            };
            isUsable |= endpoint is not (DnsEndPoint or IPEndPoint) || await probe.RunAsync(cancellation);
        }

        return isUsable;
    }

    private async Task CheckRightsAsync(IDatabase database)
    {
        try
        {
            await database.ExecuteAsync("SCAN", 0, "COUNT", 1);
            await database.ExecuteAsync("SCRIPT", "LOAD", TryCommands);
            foreach (var service in ServiceDefinition.All)
            {
                RedisKey key = $"{service.Name}:doctor:{Guid.NewGuid():n}";
                await database.ScriptEvaluateAsync(TryCommands, [key]);
                var transaction = database.CreateTransaction();
                await Task.WhenAll(transaction.KeyDeleteAsync(key), transaction.ExecuteAsync());
            }

            report.Pass("rights", "The user can read, write, and run scripts and transactions.");
        }
        catch (Exception error) when (error is RedisServerException or RedisCommandException)
        {
            report.Fail(
                "rights",
                $"Redis rejects a command: {error.Message}",
                "Use a primary with free memory, and run: ACL SETUSER <user> ~* &* +@all -@dangerous +info +role "
                + "+config|get +bgrewriteaof");
        }
    }

    private async Task CheckServerAsync(IServer server, string name)
    {
        try
        {
            var info = (await server.InfoAsync()).SelectMany(section => section).DistinctBy(line => line.Key)
                .ToDictionary();
            var isValkey = Version.TryParse(info.GetValueOrDefault("valkey_version"), out var valkey);
            report.RequireVersion(name, valkey ?? server.Version, new Version(6, 2), isValkey ? "valkey" : null);
            CheckSettings(name, info);
            await server.ConfigGetAsync("aof-load-truncated");
        }
        catch (Exception error) when (error is RedisServerException or RedisCommandException)
        {
            var hasInfo = report.Findings.Exists(finding => finding.Check == "version");
            report.Warn(
                hasInfo ? "config" : "info",
                hasInfo
                    ? $"{name} rejects CONFIG GET, so recovery from a crash can take longer."
                    : $"{name} rejects INFO, so its version and eviction policy are unknown.",
                hasInfo
                    ? "Allow CONFIG GET and BGREWRITEAOF if your provider offers them."
                    : "Allow INFO. Without it, the services cannot detect evicted keys.");
        }
    }

    private void CheckSettings(string name, Dictionary<string, string> info)
    {
        var policy = info.GetValueOrDefault("maxmemory_policy", "unknown");
        report.Recommend(
            policy == "noeviction",
            "eviction",
            $"{name} has the eviction policy {policy}.",
            "Set maxmemory-policy to noeviction. Evicted keys make the services rebuild their data.");
        var isPersistent = info.GetValueOrDefault("aof_enabled") == "1";
        if (info.GetValueOrDefault("master_link_status") is { } link)
        {
            report.Recommend(
                link == "up",
                "replication",
                $"{name} is a replica, and its link to the primary is {link}.",
                "Check its settings replicaof and masterauth.");
            return;
        }

        var replicas = info.GetValueOrDefault("connected_slaves", "0");
        report.Recommend(
            isPersistent || replicas != "0",
            "replication",
            $"{name} has {(isPersistent ? "an" : "no")} append-only file. Replicas: {replicas}.",
            "Set appendonly to yes, or add a replica. Otherwise a restart can cause a full rebuild.");
    }
}
