using Ecom.Console.Customers.Audiences;

namespace Ecom.UnitTests.Console;

/// <summary>Opening and saving an audience in the builder never changes its condition.</summary>
public sealed class ConditionDraftTests
{
    [Theory]
    [InlineData("spent >= 1999", 2, "19.99")]
    [InlineData("spent >= 1999", 0, "1999")]
    [InlineData("leaves > 0.07 or orders == 1", 2, "7")]
    [InlineData("interest(\"12\\\" plates\") < -0.1", 2, "-10")]
    [InlineData("trait_tier not in (\"gold\", \"silver\") and orders != 0", 2, "gold, silver")]
    [InlineData("city in (\"Brest, F\")", 2, null)]
    [InlineData("city == \" Brest\"", 2, null)]
    [InlineData("orders > 1 and (views > 1 or carts > 1)", 2, null)]
    [InlineData("spent > refunded", 2, null)]
    [InlineData("orders >", 2, null)]
    public void A_condition_becomes_a_list_or_stays_a_formula(string text, int minorDigits, string? firstValue)
    {
        var draft = new ConditionDraft(text, minorDigits);

        Assert.Equal(text, draft.Text);
        Assert.Equal(firstValue, draft.Formula is null ? draft.Clauses[0].Value : null);
    }
}
