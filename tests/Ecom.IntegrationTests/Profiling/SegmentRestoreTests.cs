using Dapper;
using Ecom.Contracts.Profiles;
using Ecom.Messaging;
using Ecom.Profiling.Segments;
using Ecom.Storage.Restores;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Profiling;

public sealed class SegmentRestoreTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task Every_segment_is_published_once_with_its_version_as_of_the_backup()
    {
        var profiling = await backends.CreateDatabaseAsync("profiling");
        await using var database = NpgsqlDataSource.Create(profiling.ConnectionString);
        await using var connection = await database.OpenConnectionAsync();
        await connection.ExecuteAsync(
            "insert into customer_segments select i, i % 2, i % 2, now() from generate_series(1, 10050) i");

        await new SegmentRestoreWriter(new Outbox(database))
            .RecoverAsync(new Restore(connection, DateTimeOffset.UnixEpoch), default);

        var bodies = await connection.QueryAsync<string>("select body from outbox");
        var sent = bodies.Select(Outbox.Deserialize<SegmentsAssigned>).SelectMany(
            message => message.Customers,
            (message, one) => (one.CustomerId, one.Segment, message.ModelVersion, message.AssignedAt));
        Assert.Equal(
            Enumerable.Range(1, 10_050).Select(i => ($"{i}", $"{i % 2}", i % 2, DateTimeOffset.UnixEpoch)).Order(),
            sent.Order());
    }
}
