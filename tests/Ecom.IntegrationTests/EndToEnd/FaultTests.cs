using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Verify;
using Ecom.Lab.Bench.Faults;
using Npgsql;
using StackExchange.Redis;
using Xunit;
using Xunit.Abstractions;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>The short form of <c>./ecom bench faults</c>, with the services as they were built in Release.</summary>
[Trait("Category", "System")]
public sealed class FaultTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Crashes_lose_and_duplicate_nothing_and_wrong_results_are_reported()
    {
        var folder = Path.Combine(Repository.OwnTestInstances, "faults");
        try
        {
            var report = await RunAsync(output, new FaultOptions
            {
                Folder = folder,
                History = 3_000,
                Events = 4_000,
                Rate = 400,
                Faults = ["broker", "feature-store", "fraud", "analytics", "postgres"],
                MaxSeconds = 180,
                Built = true,
                Keep = true,
            });

            Assert.All(report.Faults, fault => Assert.Null(fault.Failure));
            Assert.All(report.Findings.Counts, count => Assert.Equal(0, count.Value));
            Assert.True(report.Findings.Recounted > 1_000, "The recount compared next to nothing.");
            await SendWhatOnlyFraudCountsAsync(new InstanceDirectory(folder));
            await WrongResultsAreReportedAsync(new InstanceDirectory(folder));
        }
        finally
        {
            await EcomSystem.RemoveAsync(folder, CancellationToken.None);
        }
    }

    // Neither must be reported as a wrong result.
    private static async Task SendWhatOnlyFraudCountsAsync(InstanceDirectory instance)
    {
        using var client = new SystemClient(instance);
        var currency = "GBP";
        var assessed = new { paymentId = "assessed", customerId = "c-4", deviceId = "d-4", amount = 700, currency };
        await client.PostAsync("fraud", "/v1/assess", assessed, default);
        var robot = new
        {
            userId = "c-5",
            @event = "Payment Attempted",
            context = new { userAgent = "Googlebot/2.1" },
            properties = new { payment_id = "robot", amount = 9, currency },
        };
        await client.PostAsync("ingestion", "/v1/track", robot, default);
        await new Backlog(client).DrainAsync(_ => { }, default);
        Assert.NotNull(await client.GetAsync("fraud", "/v1/decisions/robot", default));
    }

    private static async Task WrongResultsAreReportedAsync(InstanceDirectory instance)
    {
        var database = new NpgsqlConnectionStringBuilder(new PostgresServer(instance, durable: true).ConnectionString)
        {
            Database = EcomSystem.Database,
        };
        await using var connection = new NpgsqlConnection(database.ConnectionString);
        await connection.OpenAsync();
        await using var redis = await ConnectionMultiplexer.ConnectAsync(
            new RedisServer(instance, durable: true).Configuration);

        await PlantAsync("update forecasting.order_lines set units = units + 1 where product_id = 'product-1'");
        await PlantAsync("update recommendation.product_days set orders = orders + 1 where product_id = 'product-2'");
        await PlantAsync("update analytics.sale_lines set units = units + 1 where product_id = 'product-1'");
        await PlantAsync("update analytics.sales set total = total + 1 where kind = 'order'");
        await ForgetAsync(
            "profiling:profile:{c-1}",
            """{"customerId":"c-1","orders":99,"spent":1,"refunded":0,"views":0,"carts":0,"predictions":null}""");
        await ForgetAsync("feature-store:g*:{customer:c-2}");
        await ForgetAsync("fraud:g*:{device:d-3}");
        var result = await new Verification(instance, TimeProvider.System) { RecheckTimeout = TimeSpan.Zero }.RunAsync(
            sample: null, _ => { }, default);

        Assert.Equal(
            [
                ("analytics", "product-1"), ("analytics", "total_sales"), ("feature-store", "c-2"),
                ("forecasting", "product-1"), ("fraud", "d-3"), ("profiling", "c-1"), ("recommendation", "product-2"),
            ],
            result.Differences.Select(one => (one.Service, one.Subject == Subject.Day ? one.Fact : one.Id))
                .Distinct().Order());

        async Task PlantAsync(string sql)
        {
            await using var command = new NpgsqlCommand(sql, connection);
            Assert.True(await command.ExecuteNonQueryAsync() > 0);
        }

        async Task ForgetAsync(string pattern, string? instead = null)
        {
            RedisKey[] keys = [.. redis.GetServers()[0].Keys(pattern: pattern)];
            Assert.NotEmpty(keys);
            await redis.GetDatabase().KeyDeleteAsync(keys);
            if (instead is not null)
            {
                await redis.GetDatabase().StringSetAsync(keys[0], instead);
            }
        }
    }

    private static async Task<FaultReport> RunAsync(ITestOutputHelper output, FaultOptions options)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(20));
        var watch = System.Diagnostics.Stopwatch.StartNew();
        var report = await new FaultBench(options, TimeProvider.System).RunAsync(
            line => output.WriteLine($"{watch.Elapsed.TotalSeconds,5:N0} s  {line}"), limit.Token);
        foreach (var line in report.Findings.Lines.Concat(report.Faults.Select(fault => fault.ToString())))
        {
            output.WriteLine(line);
        }

        return report;
    }
}
