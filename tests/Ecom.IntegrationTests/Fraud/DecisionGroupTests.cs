using Dapper;
using Ecom.Api.Fraud;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Screening;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Concurrent payments are decided in a batch, with the same results as if each had arrived alone.</summary>
[Collection(nameof(FraudFixture))]
public sealed class DecisionGroupTests(FraudFixture fixture)
{
    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow().AddMinutes(-30);

    private FraudEngine Engine => fixture.First.Services.GetRequiredService<FraudEngine>();

    [Fact]
    public async Task Payments_of_one_device_see_those_before_them()
    {
        var decisions = await DecideAsync(Enumerable.Range(0, 12).Select(i => Payment("same", i) with
        {
            Source = Payment("same", i).Source with { DeviceId = "d-same" },
        }));

        Assert.Equal(
            Enumerable.Range(0, 12).Select(i => (double?)i),
            decisions.Select(decision => decision!.Vector["device_payments_1h"]));
        Assert.Equal(12, await ScalarAsync("select count(*) from decisions where payment_id like 'same-%'"));
    }

    [Fact]
    public async Task Payments_in_a_batch_count_towards_the_domain_features_of_later_ones()
    {
        PendingPayment[] group =
        [
            .. Enumerable.Range(0, 5).Select(i => new PendingPayment(
                Payment("domain", i) with { EmailDomain = "group.example" }, Arrival.Bus)),
        ];

        await Engine.DecideTogetherAsync(group, default);

        Assert.Equal([0, 1, 2, 3, 4], group.Select(one => one.Decision!.Vector["email_domain_payments_1d"]!.Value));
    }

    [Fact]
    public async Task Payments_of_a_batch_form_separate_rings_or_join_the_same_one()
    {
        var earlier = Enumerable.Range(0, 3).Select(i => Payment("ring", i) with { Backfill = true }).ToArray();
        await DecideAsync(earlier);
        PaymentAttempted[] later =
        [
            .. earlier.Select((one, i) => Payment("ring", 10 + i) with { Source = one.Source }),
            Payment("ring", 20) with { CardHash = earlier[0].CardHash },
        ];

        await Engine.DecideTogetherAsync(
            [.. later.Select(one => new PendingPayment(one with { Backfill = true }, Arrival.Bus))], default);

        await using var connection = new NpgsqlConnection(fixture.Database.ConnectionString);
        Assert.Equal([(2, 2), (2, 2), (3, 3)], await connection.QueryAsync<(int, int)>("""
            select customers, count(*)::int from rings join ring_customers using (ring_id)
            where customer_id like 'ring-%' group by ring_id, customers order by 1
            """));
    }

    [Fact]
    public async Task A_payment_that_cannot_be_stored_does_not_fail_its_batch()
    {
        // PostgreSQL text cannot contain NUL.
        var decisions = await DecideAsync(Enumerable.Range(0, 20).Select(i => i == 9
            ? Payment("bad", i) with { OrderId = "\0" }
            : Payment("bad", i)));

        Assert.Equal([9], decisions.Index().Where(one => one.Item is null).Select(one => one.Index));
        Assert.Equal(19, await ScalarAsync("select count(*) from decisions where payment_id like 'bad-%'"));
        Assert.Equal(0, await ScalarAsync("select count(*) from uncounted where payment_id like 'bad-%'"));
        var again = await DecideAsync(Enumerable.Range(0, 20).Select(i => Payment("bad", i) with
        {
            PaymentId = $"bad-again-{i}",
            AttemptedAt = _now.AddMinutes(20),
        }));
        Assert.Equal(
            Enumerable.Range(0, 20).Select(i => (double?)(i == 9 ? 0 : 1)),
            again.Select(decision => decision!.Vector["customer_payments_1h"]));
    }

    [Fact]
    public async Task Nothing_is_stored_for_an_erased_customer_in_a_batch()
    {
        var erased = new CustomerErased
        {
            EventId = Guid.NewGuid(),
            CustomerId = "mixed-c3",
            RequestedAt = _now,
            PartitionKey = "mixed-c3",
        };
        await fixture.PublishAsync(erased.EventId, erased);
        await fixture.SettleAsync();

        var decisions = await DecideAsync(Enumerable.Range(0, 8).Select(i => Payment("mixed", i)));

        Assert.All(decisions, Assert.NotNull);
        Assert.Equal([3], decisions.Index().Where(one => one.Item!.CustomerId is null).Select(one => one.Index));
        Assert.Equal(7, await ScalarAsync("select count(*) from decisions where payment_id like 'mixed-%'"));
    }

    // Queues all payments before the first is decided. A failure is returned as null.
    private Task<Decision?[]> DecideAsync(IEnumerable<PaymentAttempted> payments) =>
        Task.WhenAll(payments.ToArray().Select(async payment =>
        {
            try
            {
                return await Engine.DecideAsync(payment, Arrival.Bus, CancellationToken.None);
            }
            catch (PostgresException)
            {
                return null;
            }
        }));

    private PaymentAttempted Payment(string name, int i) =>
        FraudFixture.Payment($"{name}-{i}", $"{name}-c{i}", $"{name}-d{i}", _now.AddSeconds(i));

    private async Task<long> ScalarAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(fixture.Database.ConnectionString);
        return await connection.ExecuteScalarAsync<long>(sql);
    }
}
