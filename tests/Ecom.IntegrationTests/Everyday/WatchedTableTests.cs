using Ecom.Cli.Services;
using Ecom.Hosting.Jobs;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Everyday;

[Collection(nameof(SharedShop)), Trait("Category", "Everyday")]
public sealed class WatchedTableTests(SharedShop shop)
{
    private const string Watched = """
        select distinct event_object_table::text from information_schema.triggers
        where trigger_schema = current_schema() and trigger_name like 'watch%'
        """;

    public static TheoryData<string> Services => [.. ServiceDefinition.All.Select(service => service.Name)];

    [Theory]
    [MemberData(nameof(Services))]
    public async Task The_migrations_watch_exactly_the_tables_that_the_jobs_name(string name)
    {
        string[] common =
        [
            "arriving_history", "erased_ids", "merged_customers", "open_erasures", "outbox", "parked_messages",
            "reinstated_ids", "shared_settings",
        ];
        var services = shop.Services[name].Services;
        var named = services.GetServices<IHostedService>().OfType<Job>().SelectMany(job => job.Tables);

        var watched = await services.GetRequiredService<NpgsqlDataSource>().QueryAsync<string>(Watched, null, default);

        Assert.Equal(named.Except(common).Order(), watched.Except(common).Order());
    }
}
