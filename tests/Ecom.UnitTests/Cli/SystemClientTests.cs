using Ecom.Cli.Demo;
using Ecom.Cli.Verify;

namespace Ecom.UnitTests.Cli;

public sealed class SystemClientTests
{
    [Fact]
    public async Task A_request_over_the_rate_limit_is_sent_again_with_its_body()
    {
        await using var system = new ScriptedSystem { ErrorStatuses = new([429, 429]) };
        system.Outcomes["als"] = "failed";
        using var client = new SystemClient(await system.StartAsync());

        var response = await client.PostAsync("training", "/v1/runs", new { trainer = "als" }, default);

        Assert.Equal("als", (string?)response!["runId"]);
        Assert.Single(system.Runs);
    }

    [Fact]
    public async Task Reading_the_log_gets_past_the_rate_limit()
    {
        await using var system = new ScriptedSystem { ErrorStatuses = new([429, 500]) };
        using var client = new SystemClient(await system.StartAsync());

        var error = await Assert.ThrowsAsync<SetupException>(
            () => new RawLog(client, new ShopTruth()).CatchUpAsync(_ => { }, default));

        Assert.Contains("says 500", error.Message);
    }

    [Theory]
    [InlineData(429, 1_000)]
    [InlineData(500, 1)]
    public async Task A_persistent_rate_limit_and_any_other_rejection_are_reported(int status, int times)
    {
        await using var system = new ScriptedSystem { ErrorStatuses = new(Enumerable.Repeat(status, times)) };
        using var client = new SystemClient(await system.StartAsync());

        var error = await Assert.ThrowsAsync<SetupException>(() => client.GetAsync("fraud", "/v1/models", default));

        Assert.Contains($"says {status}", error.Message);
    }
}
