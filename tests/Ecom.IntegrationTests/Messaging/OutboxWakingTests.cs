using Ecom.Messaging;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>Tests what wakes the outbox relay.</summary>
public sealed class OutboxWakingTests(Backends backends) : IClassFixture<Backends>
{
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(30);
    private static readonly OutboxMessage _message = new(Guid.NewGuid(), "tea", null);

    [Fact]
    public async Task A_writer_wakes_the_relay_once_its_rows_are_visible()
    {
        await using var database = await OpenAsync();
        var outbox = new Outbox(database);
        var woken = outbox.WaitForRowsAsync(default);

        await using (var connection = await database.OpenConnectionAsync())
        {
            await using var transaction = await connection.BeginTransactionAsync();
            await outbox.AddAsync(connection, [_message], default);
            Assert.Equal(0, (await outbox.ReadBacklogAsync(default)).Rows);
            Assert.False(woken.IsCompleted);
            await transaction.CommitAsync();
        }

        await woken.WaitAsync(_timeout);
    }

    [Fact]
    public async Task The_monitor_wakes_the_relay_for_rows_of_another_replica()
    {
        await using var database = await OpenAsync();
        var outbox = new Outbox(database);
        using var watch = new OutboxMonitor(outbox, NullLogger<OutboxMonitor>.Instance);
        await using var connection = await database.OpenConnectionAsync();
        await new Outbox(database).AddAsync(connection, [_message], default);

        await watch.StartAsync(default);

        await outbox.WaitForRowsAsync(default).WaitAsync(_timeout);
        Assert.Equal(1, watch.Rows);
        await watch.StopAsync(default);
    }

    private async Task<NpgsqlDataSource> OpenAsync() => NpgsqlDataSource.Create(
        $"{(await backends.CreateDatabaseAsync("fraud")).ConnectionString};Search Path=fraud");
}
