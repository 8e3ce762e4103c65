using Ecom.Api.Forecasting;
using Ecom.Shops.Tables;
using static Ecom.Forecasting.Reorders.ReorderReason;

namespace Ecom.UnitTests.Forecasting;

/// <summary>The sentence that explains a number to a planner.</summary>
public sealed class ReorderReasonTests
{
    private static readonly ReorderProposal _due = new()
    {
        ProposalId = Guid.Empty,
        ProductId = "tea",
        Quantity = 60,
        Stock = 12,
        UnderWay = 20,
        SafetyStock = 14.2,
        ReorderPoint = 45.3,
        OrderUpTo = 91.6,
        LeadTimeDays = 7,
        ServiceLevel = 0.95,
        DaysToLast = 8,
        LastsUntil = new DateOnly(2027, 1, 12),
        State = "open",
        ProposedAt = new DateTimeOffset(2026, 12, 20, 9, 0, 0, TimeSpan.Zero),
    };

    private static readonly ReorderProposal _withdrawn = _due with
    {
        State = "no_longer_due",
        WithdrawnOnSale = true,
        WithdrawnStock = 90,
        WithdrawnUnderWay = 20,
        WithdrawnDueAt = 45,
    };

    [Theory]
    [InlineData("de", "1.200 more last until 12.01.")]
    [InlineData("en-US", "1,200 more last until January 12.")]
    public void Numbers_and_days_follow_the_reader(string locale, string ending)
    {
        Locale.Current = Locale.Find(locale);

        Assert.EndsWith(ending, Describe(_due with { Quantity = 1_200 }), StringComparison.Ordinal);
    }

    [Fact]
    public void An_order_is_explained_by_stock_demand_and_how_long_it_lasts()
    {
        Assert.Equal(
            "12 in stock and 20 on order; 31 expected to sell in the 8 days until the next delivery, and 14 kept "
                + "as safety stock. 60 more last until 12 January.",
            Describe(_due));
        Assert.Equal(
            "None in stock; 1 expected to sell in the day until the next delivery. 1 more lasts until 3 March 2028.",
            Describe(_due with
            {
                Stock = 0,
                UnderWay = 0,
                SafetyStock = 0,
                ReorderPoint = 1,
                DaysToLast = 1,
                Quantity = 1,
                LastsUntil = new DateOnly(2028, 3, 3),
            }));
        Assert.EndsWith(
            "until 12 January. 15 ordered units are late.",
            Describe(_due with { Late = 15 }),
            StringComparison.Ordinal);
        Assert.EndsWith(
            "60 more last until 12 January; 55 would do, but the supplier sells no fewer.",
            Describe(_due with { Needed = 55 }),
            StringComparison.Ordinal);
        Assert.EndsWith(
            "31 expected to sell until the next delivery, and 14 kept as safety stock.",
            Describe(_due with { DaysToLast = null, LastsUntil = null }),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_one_time_purchase_has_to_last_until_its_last_day()
    {
        var once = _due with { LastDay = new DateOnly(2027, 1, 6), ReorderPoint = 91.6, Needed = 60 };
        const string Text = "12 in stock and 20 on order; 77 expected to sell until 6 January, the last day of sale, "
            + "and 14 kept as safety stock.";

        Assert.Equal(Text, Describe(once));
        Assert.Equal(
            $"{Text} Stock is short from 29 December; the last day to order is 22 December.",
            Describe(once with { RunsOutOn = new DateOnly(2026, 12, 29), OrderBy = new DateOnly(2026, 12, 22) }));
    }

    [Fact]
    public void A_withdrawal_is_explained_by_what_changed()
    {
        Assert.Equal(
            "No longer due: 90 in stock (12 before) and 20 on order; an order is due when 45 are left.",
            Describe(_withdrawn));
        Assert.Equal(
            "No longer due: 12 in stock and none on order (20 before); an order is due when 1 is left (45 before).",
            Describe(_withdrawn with { WithdrawnStock = 12, WithdrawnUnderWay = 0, WithdrawnDueAt = 1 }));
        Assert.Equal(
            [
                "No longer due: it is no longer sold.",
                "No longer due: the stock is no longer known.",
                "No longer due: it is no longer expected to sell.",
                "No longer due: an order would come too late, one was already placed, or it is in a markdown.",
                "No longer due: stock or forecast has changed.",
                "No longer due: an order can wait for over 60 days.",
            ],
            new[]
            {
                _withdrawn with { WithdrawnOnSale = false },
                _withdrawn with { WithdrawnStock = null },
                _withdrawn with { WithdrawnDueAt = null },
                _withdrawn with { WithdrawnStock = 5 },
                _withdrawn with { WithdrawnOnSale = null },
                _withdrawn with { WithdrawnStock = 5, WithdrawnBecause = "can_wait" },
            }.Select(Describe));
    }
}
