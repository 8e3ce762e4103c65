using Ecom.Fraud.Counters;
using Ecom.Fraud.Lists;
using Ecom.Shops.Privacy;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Rules;

/// <summary>Creates and deletes the shop's fields and counters, under the same lock as changes to rules.</summary>
internal sealed class CounterStore(ChangeLogStore changes, IOptions<FraudOptions> options)
{
    public const int MaxCounters = 20;

    public Task<ChangeResult<PaymentField>> AddAsync(PaymentField field, string by, CancellationToken cancellation) =>
        ChangeAsync<PaymentField>(
            (PaymentField.Function, field.Name, "created", by),
            (known, _) => known.FindField(field.Name) is not null ? new(null, "A field with this name exists.")
                : known.Fields.Count >= PaymentFields.MaxCount
                    ? new(null, $"There are {PaymentFields.MaxCount} fields, the maximum: delete one first.")
                : new(field),
            "insert into payment_fields (name, type, description) values (@Name, @Type, @Description)",
            _ => new { field.Name, field.Type, field.Description },
            cancellation);

    // A payment that arrives late needs the window before its own time.
    public Task<ChangeResult<Counter>> AddAsync(Counter counter, string by, CancellationToken cancellation) =>
        ChangeAsync<Counter>(
            (Counter.Function, counter.Name, "created", by),
            (known, _) => known.FindCounter(counter.Name) is not null ? new(null, "A counter with this name exists.")
                : known.Counters.Count >= MaxCounters
                    ? new(null, $"There are {MaxCounters} counters, the maximum: delete one first.")
                : new[] { counter.Of ?? "", counter.Per }.Except(known.Fields.Select(field => field.Feature))
                    .Any(PaymentField.IsFeature) ? new(null, "Its field has been deleted.")
                : new(counter),
            """
            insert into counters (name, aggregate, of_field, per_field, time_window, filled_at)
            values (@Name, @Aggregate, @Of, @Per, @Window, @From)
            """,
            now => new
            {
                counter.Name,
                counter.Aggregate,
                counter.Of,
                counter.Per,
                counter.Window,
                From = now - options.Value.LateAfter - counter.Length,
            },
            cancellation);

    public Task<ChangeResult<PaymentField>> DeleteFieldAsync(string name, string by, CancellationToken cancellation) =>
        ChangeAsync<PaymentField>(
            (PaymentField.Function, name, "deleted", by),
            (known, rules) => known.FindField(name) is { } field ? IfUnused(field, field.Feature, known, rules) : new(),
            "delete from payment_fields where name = @name",
            _ => new { name },
            cancellation);

    public Task<ChangeResult<Counter>> DeleteCounterAsync(string name, string by, CancellationToken cancellation) =>
        ChangeAsync<Counter>(
            (Counter.Function, name, "deleted", by),
            (known, rules) => known.FindCounter(name) is { } one ? IfUnused(one, one.Feature, known, rules) : new(),
            "update counters set state = 'deleted', changed_at = clock_timestamp() where name = @name",
            _ => new { name },
            cancellation);

    private static ChangeResult<T> IfUnused<T>(T found, string feature, CounterSet known, List<StoredRule> rules)
        where T : class
    {
        string[] users =
        [
            .. from rule in rules
               where rule.State != "retired" && CounterMatching.GetMeasures(rule.ToNamed().Rule).Contains(feature)
               select $"the rule {rule.Code} (version {rule.Version}, {rule.State})",
            .. from counter in known.Counters
               where counter.Of == feature || counter.Per == feature
               select $"the counter {counter.Name}",
        ];
        return users.Length == 0 ? new(found) : new(null, $"It is still used by {string.Join(" and ", users)}.");
    }

    /// <summary>Records a change, which makes every replica load the definitions again.</summary>
    public static Task RecordAsync(
        NpgsqlConnection connection,
        (string Kind, string Name, string Change, string By) change,
        DateTime now,
        CancellationToken cancellation) => ChangeLogStore.RecordAsync(
        connection, ("rule", $"{change.Kind}:{change.Name}", null), (change.Change, change.By, now), cancellation);

    private Task<ChangeResult<T>> ChangeAsync<T>(
        (string Kind, string Name, string Change, string By) change,
        Func<CounterSet, List<StoredRule>, ChangeResult<T>> check,
        string sql,
        Func<DateTime, object> parameters,
        CancellationToken cancellation)
        where T : class => changes.RunAsync(
        async (connection, now) =>
        {
            var result = check(
                await CounterCache.ReadAsync(connection, cancellation),
                await RuleStore.ReadAllAsync(connection, cancellation));
            if (result.Changed is { } changed)
            {
                var isNew = change.Change == "created";
                await connection.ExecuteAsync(sql, parameters(now), cancellation);
                await RecordAsync(connection, change, now, cancellation);
                await connection.AuditAsync(
                    $"{change.Kind}:{change.Name}", isNew ? null : changed, isNew ? changed : null, cancellation);
            }

            return result;
        },
        cancellation);
}
