using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Fraud.Payments;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Decisions;

/// <summary>Stores a revised decision. The bank's results stay out of the vector that training reads.</summary>
internal static class DecisionUpdateQuery
{
    private static readonly JsonSerializerOptions _json =
        new(JsonSerializerDefaults.Web) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    /// <summary>Adds commands to a batch that update the decision and mark a new result as not yet counted.</summary>
    public static void Add(NpgsqlBatch batch, Decision decision)
    {
        const string Update = """
            update decisions
            set decision = $2, score = $3, step_up = $4, step_up_result = $5, succeeded = $6, order_id = $7,
                reasons = $8::jsonb, risk = $9::jsonb, listed = $10::jsonb, late_result = $11::jsonb,
                revisions = $12::jsonb
            where payment_id = $1
            """;
        const string Uncounted = """
            insert into uncounted (payment_id, attempt, outcome, since) values ($1, false, true, $2)
            on conflict (payment_id) do update set outcome = true
            """;

        batch.Add(
            Update,
            Param(decision.PaymentId),
            Param(decision.Action.ToString()),
            Param(decision.Score),
            Param(decision.StepUp),
            Param(StepUpState.GetResult(decision)),
            Param(decision.Succeeded),
            Param(decision.OrderId),
            Json(decision.Reasons),
            Json(decision.Risk),
            Json(decision.Listed),
            Json(decision.LateResult),
            Json(decision.Revisions));

        // A result can name the order or decline the payment, and so change a hold without changing an alert or label.
        batch.Add(
            "update labels set published = false where payment_id = $1 and counted is not null",
            Param(decision.PaymentId));
        if (decision.AlertId is not null)
        {
            Outbox.Add(batch, [HoldSignal.Create()]);
        }

        if (!decision.OutcomeCounted)
        {
            batch.Add(Uncounted, Param(decision.PaymentId), Param(decision.Revisions[^1].At.UtcDateTime));
        }
    }

    private static NpgsqlParameter<T> Param<T>(T value) => new() { TypedValue = value };

    private static NpgsqlParameter<string?> Json(object? value) =>
        Param(value is null ? null : JsonSerializer.Serialize(value, _json));
}
