using Dapper;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Payments;
using Ecom.Hosting.Http;

namespace Ecom.Fraud.Cases;

/// <summary>The SQL that filters and sorts cases.</summary>
internal static class CaseQuery
{
    public const string IsSnoozed = "coalesce(c.snoozed_until > @now and a.severity <= c.snoozed_severity, false)";

    /// <summary>The same deadline as <see cref="CaseRow.DueAt"/>.</summary>
    public const string DueAt = $"""
        case when {IsActive} then greatest(
            c.opened_at + make_interval(secs => (@within)[a.severity + 1]),
            case when {IsSnoozed} then c.snoozed_until end) end
        """;

    // Cases that are due in the same hour are about equally urgent, so their amount decides.
    public static readonly SortFields<string> SortFields = new(
        ("due", $"date_trunc('hour', {DueAt})"),
        ("amount", "a.base_amount"),
        ("expectedLoss", "a.expected_loss"),
        ("severity", "a.severity"),
        ("payments", "a.payment_count"),
        ("changed", "c.changed_at"));

    private const string IsActive = "c.state in ('open', 'investigating')";

    /// <summary>Selects the waiting cases with their expected loss, and their rank by it.</summary>
    public static string Ranked => $"""
        select c.case_id, a.expected_loss, row_number() over (order by {OrderBy("-expectedLoss")}) as rank
        from cases c {CaseRow.Alerts}
        where {IsActive} and not {IsSnoozed}
        """;

    /// <summary>Returns the from and where clauses, which need <see cref="Arguments"/>.</summary>
    public static string Matching(CaseFilter filter)
    {
        // Add implied conditions that can use an index, because most cases are closed.
        var narrowed = string.Concat(
            filter.IsActive || filter.Overdue == true || filter.Snoozed == true ? $"and {IsActive} " : "",
            filter.Snoozed == true ? "and c.snoozed_until > @now " : "",
            filter.Severity > FraudSeverity.Low
                ? "and c.case_id in (select case_id from alerts where severity = @Severity)"
                : "");
        return $"""
            from cases c {CaseRow.Alerts}
            where (@State::text is null or c.state = @State) {narrowed}
                and (@Assignee::text is null or c.assignee = @Assignee)
                and (@Assigned::boolean is null or @Assigned = (c.assignee is not null))
                and (@Identifier::text is null or c.case_id = any(array(
                    select case_id from alert_payments p join alerts using (alert_id)
                    where p.payment_id = any({IdentifierQuery.Payments}))))
                and (@Position::bigint is null or c.position = @Position)
                and (@Customer::text is null or c.customer_id = @Customer or c.case_id = any(array(
                    select alerts.case_id from decisions join alert_payments using (payment_id)
                    join alerts using (alert_id)
                    where decisions.customer_id = @Customer)))
                and (@Device::text is null or c.device_id = @Device or c.case_id = any(array(
                    select alerts.case_id from decisions join alert_payments using (payment_id)
                    join alerts using (alert_id)
                    where decisions.device_id = @Device and decisions.decision <> 'Allow')))
                and (@Severity::smallint is null or a.severity = @Severity)
                and (@Snoozed::boolean is null or @Snoozed = {IsSnoozed})
                and (@Overdue::boolean is null or @Overdue = ({IsActive} and {DueAt} < @now))
            """;
    }

    public static string OrderBy(string sort) => $"{SortFields.ToSql(sort)}, a.base_amount desc, c.position";

    public static object Arguments(CaseFilter filter, CaseOptions options, DateTimeOffset now, object? page = null)
    {
        var arguments = new DynamicParameters(page);
        arguments.AddDynamicParams(new
        {
            filter.State,
            filter.Assignee,
            filter.Assigned,
            filter.Identifier,
            filter.Customer,
            filter.Position,
            filter.Device,
            Severity = (short?)filter.Severity,
            filter.Snoozed,
            filter.Overdue,
            within = Array.ConvertAll(Enum.GetValues<FraudSeverity>(), level => options.Within(level).TotalSeconds),
            now = now.UtcDateTime,
        });
        return arguments;
    }
}
