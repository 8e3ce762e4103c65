using Ecom.Features;
using Ecom.Features.Payments;
using Ecom.Fraud.Api;
using Ecom.Fraud.Features;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Npgsql;

namespace Ecom.Fraud.Screening;

/// <summary>Reads known frauds from PostgreSQL, for decisions that must do without Redis.</summary>
internal sealed class KnownFraudReader(NpgsqlDataSource database)
{
    private const string Sql = $"""
        select payment_id, known_at
        from decisions d
        cross join lateral (
            select fraud, known_at from labels where payment_id = d.payment_id order by {LabelStore.Newest} limit 1
        ) as label
        where ({IdentifierQuery.Values} && @ids or customer_id = any(@ids)) and fraud
        order by known_at desc
        limit 1000
        """;

    /// <summary>Returns a state for each entity, which holds nothing but the frauds of personal identifiers.</summary>
    public async Task<Dictionary<EntityKey, EntityState>> ReadAsync(EntityKey[] keys, CancellationToken cancellation)
    {
        var states = keys.ToDictionary(key => key, key => new EntityState(FraudFeatures.Set, key.Kind));
        var frauds = (await database.ReadFilteredAsync<(string PaymentId, DateTime KnownAt)>(
                Sql, new { ids = Array.ConvertAll(keys, key => key.Id) }, cancellation))
            .ToDictionary(fraud => fraud.PaymentId, fraud => fraud.KnownAt);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        foreach (var row in await PaymentReader.ReadRowsAsync(connection, [.. frauds.Keys], cancellation))
        {
            var payment = PaymentVector.ToCounted(row);
            var label = PaymentVector.ToLabelEvent(payment, fraud: true, frauds[payment.Reference!]);
            foreach (var key in keys.Where(key => label.EntityId(key.Kind) == key.Id))
            {
                states[key].Add(label);
            }
        }

        return states;
    }
}
