using System.Text.Json;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Features;
using Ecom.Storage.Postgres;
using Npgsql;
using NpgsqlTypes;

namespace Ecom.Fraud.Decisions;

/// <summary>Inserts a decision together with its payment's fields.</summary>
internal static class DecisionInsertQuery
{
    private static readonly (string Column, Func<Row, NpgsqlParameter> Value)[] _columns =
    [
        ("payment_id", row => Text(row.Payment.PaymentId)),
        ("order_id", row => Text(row.Payment.OrderId)),
        ("customer_id", row => Text(row.Payment.CustomerId)),
        ("anonymous_id", row => Text(row.Payment.AnonymousId)),
        ("card_hash", row => Text(row.Payment.CardHash)),
        ("device_id", row => Text(row.Payment.Source.DeviceId)),
        ("ip_hash", row => Text(row.Payment.Source.IpHash)),
        ("amount", row => Param(row.Payment.Amount.Amount)),
        ("currency", row => Text(row.Payment.Amount.Currency)),
        ("base_amount", row => Param(row.Payment.Amount.BaseAmount)),
        ("base_currency", row => Text(row.Payment.Amount.BaseCurrency)),
        ("packed_vector", row => Param(row.Vector)),
        ("decision", row => Text(row.Decision.Action.ToString())),
        ("score", row => Param(row.Decision.Score)),
        ("reasons", row => Json(row.Decision.Reasons, JsonSerializerOptions.Web)),
        ("risk", row => Json(row.Decision.Risk, JsonSerializerOptions.Web)),
        ("step_up", row => Param(row.Decision.StepUp)),
        ("can_step_up", row => Param(row.Decision.CanStepUp)),
        ("cleared_reasons", row => Param(row.Decision.ClearedReasons is { Count: > 0 } all ? all.ToArray() : null)),
        ("decided_by", row => Text(row.Decision.DecidedBy)),
        ("arrival", row => Text(row.Decision.Arrival.ToString())),
        ("backfill", row => Param(row.Decision.Backfill)),
        ("attempted_at", row => Param(row.Payment.AttemptedAt.UtcDateTime)),
        ("decided_at", row => Param(row.Decision.DecidedAt.UtcDateTime)),
        ("trace_id", row => Text(row.Decision.TraceId)),
        ("degraded", row => Param(row.Decision.Degraded)),
        ("without_history", row => Param(row.Decision.WithoutHistory)),
        ("succeeded", row => Param(row.Payment.Succeeded)),
        ("texts", row => Json(row.Decision.Texts)),
        ("listed", row => Json(row.Decision.Listed)),
        ("shadow", row => Param(row.Decision.Shadow.ToArray())),
        ("model_version", row => Param(row.Decision.Prediction?.Version)),
        ("model_score", row => Param(row.Decision.Prediction?.Score)),
        ("model_anomaly", row => Param(row.Decision.Prediction?.Anomaly)),
        ("model_decision", row => Text(row.Decision.Prediction?.Decision.ToString())),
        ("policy", row => Text(row.Decision.Policy)),
        ("fallback", row => Text(row.Decision.Fallback)),
        ("challenger_version", row => Param(row.Decision.Challenger?.Version)),
        ("challenger_score", row => Param(row.Decision.Challenger?.Score)),
        ("challenger_decision", row => Text(row.Decision.Challenger?.Decision.ToString())),
    ];

    private static readonly string _sql =
        $"insert into decisions ({string.Join(", ", _columns.Select(column => column.Column))}) "
        + $"values ({string.Join(", ", Enumerable.Range(1, _columns.Length).Select(number => $"${number}"))})";

    /// <summary>Adds commands to a batch that insert the decision and mark its payment as not yet counted.</summary>
    /// <param name="batch">The batch to add to.</param>
    /// <param name="payment">The payment.</param>
    /// <param name="decision">The decision on the payment.</param>
    /// <param name="vector">The decision's vector, packed by <see cref="VectorStore"/>.</param>
    public static void Add(NpgsqlBatch batch, PaymentAttempted payment, Decision decision, byte[] vector)
    {
        const string Uncounted = """
            insert into uncounted (payment_id, attempt, outcome, since) values ($1, true, $2, $3)
            """;

        var row = new Row(payment, decision, vector);
        batch.Add(_sql, [.. _columns.Select(column => column.Value(row))]);
        batch.Add(
            Uncounted,
            Text(payment.PaymentId),
            Param(payment.Succeeded is not null),
            Param(decision.DecidedAt.UtcDateTime));
    }

    private static NpgsqlParameter<T> Param<T>(T value) => new() { TypedValue = value };

    private static NpgsqlParameter<string?> Text(string? value) => Param(value);

    private static NpgsqlParameter Json<T>(T value, JsonSerializerOptions? options = null) => new()
    {
        Value = value is null ? DBNull.Value : JsonSerializer.SerializeToUtf8Bytes(value, options),
        NpgsqlDbType = NpgsqlDbType.Jsonb,
    };

    private readonly record struct Row(PaymentAttempted Payment, Decision Decision, byte[] Vector);
}
