using Ecom.OnlineState;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Tests overlapping reads of the generations.</summary>
[Collection(nameof(FraudFixture))]
public sealed class GenerationReadingTests(FraudFixture fixture)
{
    [Theory]
    [InlineData(1, true)]
    [InlineData(3, false)]
    public async Task A_read_result_is_kept_unless_the_next_read_started_later(long began, bool stands)
    {
        await using var database = NpgsqlDataSource.Create(fixture.Database.ConnectionString);
        var generations = new Generations(database, new Ticks(new([2, began])));
        await generations.RefreshAsync(CancellationToken.None);
        var first = generations.Active;

        await generations.RefreshAsync(CancellationToken.None);

        Assert.Equal(stands, ReferenceEquals(first, generations.Active));
    }

    private sealed class Ticks(Queue<long> ticks) : TimeProvider
    {
        public override long GetTimestamp() => ticks.Dequeue();
    }
}
