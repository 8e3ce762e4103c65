using Dapper;
using Ecom.IntegrationTests.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class MergeTests
{
    [Fact]
    public async Task What_was_bought_under_any_id_is_not_recommended_to_any_of_them()
    {
        await using var host = await RecommendationHost.StartAsync();
        await using var connection = await host.ConnectAsync();
        var at = DateTimeOffset.UtcNow.AddDays(-1);
        MergedPerson[] people = [new("forward", at), new("backward", at)];
        await host.PromoteAsync([.. people.Select(person => person.Ids.Append("tea").ToArray())]);
        foreach (var person in people)
        {
            await SendAsync(person.Messages());

            foreach (var id in person.Ids)
            {
                var response = await host.QueryAsync($"customerId={id}", one => one.Products.Contains("tea"));
                Assert.Empty(response.Products.Intersect(person.Ids));
            }

            await SendAsync([person.Objection()]);

            Assert.Equal(
                Enumerable.Repeat($"c:{person.Current}", 4),
                await connection.QueryAsync<string>("select visitor from visitor_products"));
            Assert.Equal(
                [person.Current], await connection.QueryAsync<string>("select customer_id from profiling_consents"));

            await SendAsync(person.Erasures());

            Assert.Empty(await connection.QueryAsync<string>("select merged_id from merged_customers"));
        }

        async Task SendAsync(object[] messages)
        {
            foreach (var message in messages)
            {
                await host.PublishAsync(message);
                await host.ConsumedAsync();
            }
        }
    }
}
