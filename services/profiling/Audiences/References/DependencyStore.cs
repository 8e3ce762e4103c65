using Ecom.Profiling.Conditions;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences.References;

/// <summary>Reads the references between audiences, and maintains the <c>audience_dependencies</c> table.</summary>
internal static class DependencyStore
{
    public const string Active =
        "select audience_id, name, condition from audiences where retired_at is null order by name";

    /// <summary>Creates the field for a stored argument of <c>in_audience</c>.</summary>
    public static CustomerField CreateField(string argument)
    {
        // The control group of an audience further down the chain is not among this one's members.
        var (id, withControl) = AudienceReference.Parse(argument) ?? new(Guid.Empty, WithControl: false);
        var members = withControl
            ? $"""
                audience_members r where r.audience_id = any(
                    '{id}'::uuid || array(select depends_on from audience_dependencies where audience_id = '{id}'))
                and (r.audience_id = '{id}' or r.is_control)
                """
            : $"audience_members r where r.audience_id = '{id}' and not r.is_control";
        return new CustomerField
        {
            Name = new Measure(AudienceReference.Function, argument).Feature,
            Text = "whether they are a member of the audience with this name or id",
            Form = FieldForm.Number,
            IsBoolean = true,
            Sql = $"coalesce((select 1 from {members} and r.customer_id = p.customer_id limit 1), 0)",
            SetSql = $"select {(withControl ? "distinct" : "")} customer_id, 1 as value from {members}",
            Max = 1,
            IsAlwaysKnown = true,
        };
    }

    /// <summary>Rewrites the table in the transaction that has changed an audience.</summary>
    /// <exception cref="BadHttpRequestException">The change conflicts with other audiences.</exception>
    public static async Task UpdateAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Lock = "select pg_advisory_xact_lock(hashtext('audience_dependencies ' || current_schema()))";
        const string Sql = """
            delete from audience_dependencies;
            insert into audience_dependencies (audience_id, depends_on) select * from unnest(@Ids, @Others)
            """;

        await connection.ExecuteAsync(Lock, null, cancellation);
        var audiences = await connection.QueryAsync<Audience>(Active, null, cancellation);
        var graph = new AudienceGraph(audiences);
        if (graph.FindProblem() is { } problem)
        {
            throw new BadHttpRequestException(problem, StatusCodes.Status409Conflict);
        }

        var pairs = audiences.Select(one => one.AudienceId)
            .SelectMany(graph.GetDependencies, (id, other) => (id, other)).ToArray();
        await connection.ExecuteAsync(
            Sql,
            new { Ids = Array.ConvertAll(pairs, one => one.id), Others = Array.ConvertAll(pairs, one => one.other) },
            cancellation);
    }

    /// <summary>Returns an audience with the current names of those that its stored condition refers to.</summary>
    public static async Task<Audience> AddNamesAsync(
        NpgsqlConnection connection, Audience audience, CancellationToken cancellation)
    {
        if (AudienceGraph.FindReferences(audience.Condition) is not [_, ..] ids)
        {
            return audience;
        }

        var rows = await connection.QueryAsync<(Guid Id, string Name)>(
            "select audience_id, name from audiences where audience_id = any(@ids)", new { ids }, cancellation);
        var names = rows.ToDictionary(row => row.Id, row => ExpressionText.Write(new TextLiteral(row.Name)));
        return audience with { Condition = AudienceReference.Replace(audience.Condition, names.GetValueOrDefault) };
    }
}
