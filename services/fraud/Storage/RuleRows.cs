using Ecom.Fraud.Rules;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Fraud.Storage;

/// <summary>Versions of rules as rows of the table rules.</summary>
internal static class RuleRows
{
    public const string Columns = """
        code, version, state, expression as "when", weight, action, text, note, author, approver, created_at,
        shadow_at, activated_at, retired_at, retired_by
        """;

    /// <summary>Versions of a rule, newest first.</summary>
    public static async Task<IReadOnlyList<StoredRule>> ReadVersionsAsync(
        NpgsqlConnection connection, string code, CancellationToken cancellation)
    {
        const string Sql = $"select {Columns} from rules where code = @code order by version desc";

        return [.. await connection.QueryAsync<StoredRule>(Sql, new { code }, cancellation)];
    }

    /// <summary>Writes a version, and notes who changed it, in the open transaction.</summary>
    public static async Task WriteAsync(
        NpgsqlConnection connection,
        StoredRule rule,
        (string Change, string By, DateTime At) how,
        CancellationToken cancellation)
    {
        const string Sql = """
            insert into rules (
                code, version, state, expression, weight, action, text, note, author, approver, created_at,
                shadow_at, activated_at, retired_at, retired_by)
            values (
                @Code, @Version, @State, @When, @Weight, @Action, @Text, @Note, @Author, @Approver, @CreatedAt,
                @ShadowAt, @ActivatedAt, @RetiredAt, @RetiredBy)
            on conflict (code, version) do update
            set state = excluded.state,
                approver = excluded.approver,
                shadow_at = excluded.shadow_at,
                activated_at = excluded.activated_at,
                retired_at = excluded.retired_at,
                retired_by = excluded.retired_by
            """;

        await connection.ExecuteAsync(
            Sql,
            new
            {
                rule.Code,
                rule.Version,
                rule.State,
                rule.When,
                rule.Weight,
                Action = rule.Action.ToString(),
                rule.Text,
                rule.Note,
                rule.Author,
                rule.Approver,
                CreatedAt = rule.CreatedAt.UtcDateTime,
                ShadowAt = rule.ShadowAt?.UtcDateTime,
                ActivatedAt = rule.ActivatedAt?.UtcDateTime,
                RetiredAt = rule.RetiredAt?.UtcDateTime,
                rule.RetiredBy,
            },
            cancellation);
        await RuleChanges.NoteAsync(connection, ("rule", rule.Code, rule.Version), how, cancellation);
    }
}
