using Ecom.Api.Analytics;
using Ecom.Console.Sales.Value;

namespace Ecom.UnitTests.Console;

public sealed class EarningTests
{
    [Theory]
    [InlineData(null, "Credited", 900L)]
    [InlineData(-50L, "Measured", -50L)]
    public void Each_feature_has_one_amount_from_its_best_evidence(long? measured, string evidence, long expected)
    {
        var column = new ValueColumn { Method = "" };
        ValueItem[] items =
        [
            Item("control_group", measured), Item("experiment", 20) with { IsInTotal = measured is null },
            Item("audience", 100), Item("campaign", -30), Item("campaign", 7) with { IsInTotal = false },
        ];

        var rows = Earning.List(new ValueReport
        {
            Currency = "GBP",
            From = default,
            To = default,
            Measured = column with { Items = items },
            Credited = column with { Amount = 900 },
            Estimated = column with { Amount = 400 },
            LostSales = column,
            Unavailable = [],
        });

        Assert.Equal(evidence, rows[0].Evidence);
        Assert.Equal([expected, 20, 70, 400], rows.Select(row => row.Total.Amount));
    }

    private static ValueItem Item(string kind, long? amount) =>
        new() { Kind = kind, Name = kind, Method = "", Amount = amount };
}
