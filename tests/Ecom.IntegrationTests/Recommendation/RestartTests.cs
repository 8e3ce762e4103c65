using Dapper;
using Ecom.Hosting.Jobs;
using Ecom.Storage.Jobs;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Restarts of the service or its database are invisible to callers.</summary>
public sealed class RestartTests
{
    [Fact]
    public async Task The_first_response_uses_the_catalogue_and_the_model_even_if_they_load_slowly()
    {
        await using var host = await StartAsync();
        await host.SendCatalogueAsync(Product("tea"), Product("cup"), Product("pot"));
        await host.PromoteAsync(["tea", "cup"], ["tea", "cup"], ["pot"]);

        // Only the new replica should wait for the locks.
        await Task.WhenAll(host.Service.Services.GetServices<IHostedService>()
            .Where(job => job is PollingCache or LeasedJob).Select(job => job.StopAsync(default)));
        await using var connection = await host.ConnectAsync();
        await connection.ExecuteAsync("begin; lock products; lock generations");

        var first = QueryNewReplicaAsync(host, "placement=product&productId=tea");
        await BlockedSessions.WaitAsync(connection, duration: TimeSpan.FromSeconds(3));
        await connection.ExecuteAsync("commit");

        var response = await first;
        Assert.Equal((1, "cup"), (response.Model?.Version, response.Products[0]));
    }

    [Fact]
    public async Task Responses_are_counted_once_the_database_is_back()
    {
        // Of the sessions that wait for the table, only the publisher's has written to the outbox.
        const string Disconnect = """
            select count(pg_terminate_backend(pid, 5000)) > 0
            from pg_locks waiting
            join pg_locks held using (pid, database)
            where not waiting.granted and held.relation = 'outbox'::regclass
              and database = (select oid from pg_database where datname = current_database())
            """;
        await using var host = await StartAsync();
        await using var connection = await host.ConnectAsync();
        await connection.ExecuteAsync("begin; lock answer_hours in share mode");
        await host.QueryAsync("placement=home");

        await Eventually.BeTrueAsync(() => connection.ExecuteScalarAsync<bool>(Disconnect));
        await connection.ExecuteAsync("commit");
        await host.QueryAsync("placement=trending");

        var counted = await Eventually.ReadAsync(
            () => connection.QueryAsync<string>("select placement || ' ' || answers from answer_hours order by 1"),
            rows => rows.Contains("trending 1"));
        Assert.Equal(["home 1", "trending 1"], counted);
    }

    [Fact]
    public async Task Responses_that_can_never_be_stored_do_not_block_later_ones()
    {
        // A sequence is not rolled back, so it shows that the insert was attempted.
        const string Reject = """
            create sequence tried;
            alter table answer_hours add check (nextval('tried') > 0 and placement <> 'home')
            """;
        await using var host = await StartAsync();
        await using var connection = await host.ConnectAsync();
        await connection.ExecuteAsync(Reject);
        await host.QueryAsync("placement=home");
        await Eventually.BeTrueAsync(() => connection.ExecuteScalarAsync<bool>("select is_called from tried"));

        await host.QueryAsync("placement=trending");

        var counted = await Eventually.ReadAsync(
            () => connection.QueryAsync<string>("select placement from answer_hours"), rows => rows.Any());
        Assert.Equal(["trending"], counted);
    }

    private static async Task<Recommended> QueryNewReplicaAsync(RecommendationHost host, string query)
    {
        await using var replica = await host.StartReplicaAsync();
        using var client = replica.CreateClient("read");
        return (await client.GetFromJsonAsync<Recommended>($"/v1/recommendations?{query}"))!;
    }
}
