using System.Text.Json;
using Ecom.Recommendation.Placements;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Rules;

/// <summary>Stores business rules and their states in the table <c>rules</c>.</summary>
internal sealed class RuleStore(NpgsqlDataSource database, ChangeStore changes, TimeProvider clock)
{
    private const string Columns = """
        select rule as number, version, state, body::text as plan, changed_by, changed_at from rules
        """;

    static RuleStore() => JsonColumn.Map<RulePlan>();

    /// <summary>Returns the active rules and those with the given numbers, in the connection's transaction.</summary>
    public static async Task<IReadOnlyList<Rule>> ReadWithActiveAsync(
        NpgsqlConnection connection, long[] numbers, CancellationToken cancellation) =>
        await connection.QueryAsync<Rule>(
            $"{Columns} where state = 'active' or rule = any(@numbers)", new { numbers }, cancellation);

    /// <summary>Rules, newest first.</summary>
    public Task<IReadOnlyList<Rule>> ReadAllAsync(int limit, CancellationToken cancellation) =>
        ReadAsync("order by rule desc limit @limit", new { limit }, cancellation);

    public Task<IReadOnlyList<Rule>> ReadActiveAsync(CancellationToken cancellation) =>
        ReadAsync("where state = 'active'", null, cancellation);

    /// <summary>Returns the rules with the given numbers. Unknown numbers are ignored.</summary>
    public Task<IReadOnlyList<Rule>> ReadAsync(long[] numbers, CancellationToken cancellation) =>
        ReadAsync("where rule = any(@numbers)", new { numbers }, cancellation);

    public async Task<Rule?> FindAsync(long number, CancellationToken cancellation) =>
        (await ReadAsync("where rule = @number", new { number }, cancellation)).SingleOrDefault();

    public async Task<Rule> AddAsync(RulePlan plan, string who, CancellationToken cancellation)
    {
        const string Sql = """
            insert into rules (version, state, body, changed_by, changed_at)
            values (1, 'draft', @body::jsonb, @who, @now)
            returning rule
            """;

        var body = JsonSerializer.Serialize(plan, JsonSerializerOptions.Web);
        var values = new { body, who, now = clock.GetUtcNow() };
        return (await changes.RunAsync(
            connection => ChangeAsync(connection, null, "drafted", Sql, values, cancellation), cancellation))!;
    }

    /// <summary>Updates a draft. Returns null if the rule is not a draft or a running experiment uses it.</summary>
    public Task<Rule?> PutAsync(long number, RulePlan plan, string who, CancellationToken cancellation)
    {
        const string Sql = """
            update rules
            set version = version + 1, body = @body::jsonb, changed_by = @who, changed_at = @now
            where rule = @number and state = 'draft'
              and not exists (
                  select from experiments, jsonb_array_elements(experiments.body -> 'arms') as arm
                  where experiments.state = 'running' and arm -> 'rules' @> to_jsonb(@number))
            returning rule
            """;

        var body = JsonSerializer.Serialize(plan, JsonSerializerOptions.Web);
        var values = new { number, body, who, now = clock.GetUtcNow() };
        return changes.RunAsync(
            connection => ChangeAsync(connection, number, "drafted", Sql, values, cancellation), cancellation);
    }

    /// <summary>Changes a rule's state. Returns null if the rule is not in the expected state.</summary>
    public Task<Rule?> MoveAsync(
        long number, string from, string to, string action, string who, CancellationToken cancellation) =>
        changes.RunAsync(
            connection => MoveAsync(connection, number, from, to, action, who, cancellation), cancellation);

    /// <summary>Changes a rule's state within <see cref="ChangeStore.RunAsync"/>.</summary>
    public Task<Rule?> MoveAsync(
        NpgsqlConnection connection,
        long number,
        string from,
        string to,
        string action,
        string who,
        CancellationToken cancellation)
    {
        const string Sql = """
            update rules
            set version = version + 1, state = @to, changed_by = @who, changed_at = @now
            where rule = @number and state = @from
            returning rule
            """;

        return ChangeAsync(
            connection, number, action, Sql, new { number, from, to, who, now = clock.GetUtcNow() }, cancellation);
    }

    private static async Task<Rule?> ChangeAsync(
        NpgsqlConnection connection,
        long? existing,
        string action,
        string sql,
        object parameters,
        CancellationToken cancellation)
    {
        var before = await connection.QuerySingleOrDefaultAsync<Rule>(
            $"{Columns} where rule = @existing", new { existing }, cancellation);
        if (await connection.ExecuteScalarAsync<long?>(sql, parameters, cancellation) is not { } number)
        {
            return null;
        }

        var rule = await connection.QuerySingleAsync<Rule>(
            $"{Columns} where rule = @number", new { number }, cancellation);
        var change = new Change
        {
            Kind = "rule",
            Subject = number.ToString(System.Globalization.CultureInfo.InvariantCulture),
            Version = rule.Version,
            Action = action,
            Body = JsonElement.Parse(await connection.QuerySingleAsync<string>(
                "select body::text from rules where rule = @number", new { number }, cancellation)),
            ChangedBy = rule.ChangedBy,
            ChangedAt = rule.ChangedAt,
        };
        await ChangeStore.AddAsync(connection, change, cancellation);
        await connection.AuditAsync(
            $"rule:{number}", before is null ? null : Describe(before), Describe(rule), cancellation);
        return rule;
    }

    // Audit records are compared field by field, so the plan is flattened.
    private static object Describe(Rule rule) => new
    {
        rule.State,
        rule.Plan.Title,
        rule.Plan.Owner,
        rule.Plan.ExpiresAt,
        rule.Plan.Priority,
        rule.Plan.Placements,
        rule.Plan.Pin,
        rule.Plan.Boost,
        rule.Plan.Exclude,
        rule.Plan.Promote,
        rule.Plan.When.Products,
        rule.Plan.When.Brands,
        rule.Plan.When.Categories,
        MinPrice = rule.Plan.When.PriceFrom,
        MaxPrice = rule.Plan.When.PriceTo,
        MinStock = rule.Plan.When.StockFrom,
        MaxStock = rule.Plan.When.StockTo,
        rule.Plan.When.Visitor,
    };

    private async Task<IReadOnlyList<Rule>> ReadAsync(
        string where, object? parameters, CancellationToken cancellation) =>
        await database.QueryAsync<Rule>($"{Columns} {where}", parameters, cancellation);
}
