using Ecom.Console.Fraud.Rules;
using Ecom.Fraud.Rules;
using Ecom.Rules;
using Ecom.Rules.Syntax;

namespace Ecom.UnitTests.Console;

public sealed class FormulaLayoutTests
{
    [Fact]
    public void A_long_formula_breaks_at_its_weakest_operators_and_never_in_a_text() => Assert.Equal(
        """
        min(
            if(email_domain == "a, (b and c", -2, 1e-3),
            3 * (device_cards_unusual - 1.25)
        )
        * 2
        """,
        FormulaLayout.Indent(
            """min(if(email_domain == "a, (b and c", -2, 1e-3), 3 * (device_cards_unusual - 1.25)) * 2"""));

    [Fact]
    public void The_default_rules_get_short_lines_and_keep_their_meaning() =>
        Assert.All(DefaultRules.All.SelectMany(one => new[] { one.Rule.When, one.Rule.Points }), text =>
        {
            var lines = FormulaLayout.Indent(text!);
            Assert.All(lines.Split('\n'), line => Assert.InRange(line.Length, 1, 100));
            Assert.Equal(Parse(text!), Parse(lines));
        });

    private static string Parse(string text)
    {
        Assert.True(Parser.TryParse(text, RuleLimits.Default, out var expression, out _));
        return ExpressionText.Write(expression);
    }
}
