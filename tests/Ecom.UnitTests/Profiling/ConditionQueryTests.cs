using Ecom.Profiling.Audiences;

namespace Ecom.UnitTests.Profiling;

/// <summary>Only conditions that the database can evaluate exactly are translated to SQL.</summary>
public sealed class ConditionQueryTests
{
    private static readonly CustomerFields _fields = new(["level"], "interest(\"Mugs\") > 0");

    [Theory]
    [InlineData("orders >= 2", "((p.orders)::float8) >= '2'::float8")]
    [InlineData("not (country == \"FR\")", "not (coalesce((p.country) = @text0, false))")]
    [InlineData("not (city == \"a\" or orders > 1)",
        "not ((coalesce((p.city) = @text0, false) or coalesce(((p.orders)::float8) > '1'::float8, false)))")]
    [InlineData("city not in (\"a'b\", \"c\")", "(p.city) not in (@text0, @text1)")]
    [InlineData("is_missing(gender) or city == \"a\"", "((p.gender) is null or (p.city) = @text0)")]
    [InlineData("true", "true")]
    public void Conditions_become_sql(string condition, string sql) => Assert.Equal((sql, true), Filter(condition));

    [Theory]
    [InlineData("number_level > 2 and orders > 1", "((p.orders)::float8) > '1'::float8")]
    [InlineData("number_level > 2 or orders > 1", "true")]
    [InlineData("spent / orders > 5000", "true")]
    public void Parts_that_sql_cannot_express_are_left_to_the_evaluator(string condition, string sql) =>
        Assert.Equal((sql, false), Filter(condition));

    private static (string Sql, bool IsWhole) Filter(string condition)
    {
        Assert.True(_fields.Language.TryCompile(condition, out var rule, out _));
        var filter = new ConditionQuery(new CustomerValueReader(_fields, rule.Features), rule.Expression);
        return (filter.Sql, filter.IsComplete);
    }
}
