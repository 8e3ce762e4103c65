using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.Prices;
using Ecom.Shops;

namespace Ecom.Forecasting.Advice;

/// <summary>A rule that a price must meet, with its name in the API and in a sentence.</summary>
internal sealed record PriceLimit(string Name, string Text, Func<long, bool> Allows);

/// <summary>Decides whether to raise, lower, keep or test a price, and says why.</summary>
internal sealed class PriceAdvisor(Offer offer)
{
    // Gains as shares of today's margin: the least that is worth a change, and the least that a test must be able to
    // find if the elasticity is off by one standard deviation.
    private const double MinGain = 0.005;
    private const double MinTestGain = 0.03;

    private const double MinTestChange = 0.05;
    private const double OffSeasonShare = 0.1;
    private const double UsualDispersion = 2;
    private const string TriedPrices = "tried_prices";

    private readonly long _today = offer.Price;
    private readonly PriceRules _rules = offer.Rules;
    private readonly PriceLimit[] _limits = [.. GetLimits(offer)];

    private double Margin => offer.Units * Math.Abs(offer.GetMargin(_today));

    private double NoticeableGain => Math.Max(1, MinGain * Margin);

    private long[] Candidates => field ??=
    [
        .. _rules.GetPrices(
            _today,
            (long)Math.Ceiling(_today * (1 - _rules.MaxChange.ToDecimal())),
            (long)(_today * (1 + _rules.MaxChange.ToDecimal()))),
    ];

    public PriceAdvice Advise()
    {
        if (FindObstacle() is { } obstacle)
        {
            return Keep(obstacle);
        }

        if (offer.Elasticity is null)
        {
            const string Unknown = "Its prices, and those of similar products, changed too rarely to tell.";
            return Test(Unknown) ?? Keep($"{Unknown} The price rules leave no room for a test.");
        }

        var best = Candidates
            .Where(price => price != _today && offer.GetGain(price) > NoticeableGain)
            .OrderByDescending(price => offer.GetGain(price))
            .FirstOrDefault(price => FindLimit(price) is null, _today);
        var limit = FindBindingLimit(best);
        if (best != _today)
        {
            return Change(best, limit);
        }

        var side = offer.GetGain(_today + 1) > 0 ? "higher" : "lower";
        var doubt = offer.IsUntried
            ? "Its price hardly changed in the last year, so its sales cannot tell whether another would earn more."
            : "Past sales cannot tell whether another price would earn more.";
        var advice = (offer.IsShort ? null : Test(doubt)) ?? Keep(limit?.Name switch
        {
            null when !offer.IsUntried => "No other allowed price would earn noticeably more.",
            null or "min_chance" => doubt,
            _ => $"A {side} price may earn more, but is ruled out by {limit.Text}.",
        });
        return advice with { Limit = limit?.Name };
    }

    // A rule stops a move in the wrong direction, but forces none.
    private static IEnumerable<PriceLimit> GetLimits(Offer offer)
    {
        var (rules, today, min, max) = (offer.Rules, offer.Price, offer.MinTried, offer.MaxTried);
        if (offer.MarketPrice is { } market)
        {
            yield return Between(
                "market",
                $"the competitors' price of {offer.Format(market)}",
                market * (1 - rules.MaxBelowMarket),
                market * (1 + rules.MaxAboveMarket));
        }

        yield return Between("min_margin", "the minimum margin", rules.GetFloor(offer.Cost, offer.TaxFactor), null);
        yield return Between("stock", "the low stock", offer.IsShort ? today : null, null);
        yield return Between(
            TriedPrices,
            $"the prices tried so far ({(min == max ? "only" : $"{offer.Format(min)} to")} {offer.Format(max)})",
            min * (1 - rules.MaxBeyondTried),
            today <= offer.BreakEven ? null : max * (1 + rules.MaxBeyondTried));

        PriceLimit Between(string name, string text, double? low, double? high) =>
            new(name, text, price => price < today ? !(price + 0.01 < low) : !(price - 0.01 > high));
    }

    private string? FindObstacle() =>
        offer.PlanKind is { } kind ? $"A {kind} sets its price. Advice resumes when that ends."
        : offer.IsSoldOut ? "It is sold out, and nothing is on order."
        : offer.Units < 0.5 ? $"It is not expected to sell in the next {Offer.Days} days."
        : offer.Variants[0].ChargedPrice is { } charged
            ? $"Customers pay {offer.Format(charged)}, so update the catalogue to get advice."
        : offer.Cost is null ? "Its cost is unknown: add it to the catalogue or to the supply terms."
        : null;

    private PriceLimit? FindLimit(long price) =>
        _limits.FirstOrDefault(limit => !limit.Allows(price))
        ?? (offer.GetChance(price) < _rules.MinChance
            ? new PriceLimit("min_chance", $"the minimum chance of {_rules.MinChance:0%}", _ => false)
            : null);

    // Returns what rules out the nearest price that would earn more than the chosen one.
    private PriceLimit? FindBindingLimit(long chosen)
    {
        var gain = Math.Max(offer.GetGain(chosen), NoticeableGain);
        var better = Candidates.Where(price => offer.GetGain(price) > gain).DefaultIfEmpty()
            .MinBy(price => Math.Abs(price - chosen));
        var direction = offer.GetGain(_today + 1) > 0 ? 1 : -1;
        var beyond = (long)(_today * (1 + (direction * (_rules.MaxChange + 0.01))));
        return better > 0 ? FindLimit(better)
            : offer.GetGain(beyond) > gain
                ? new PriceLimit("max_change", $"the maximum change of {_rules.MaxChange:0.#%}", _ => false)
            : null;
    }

    private PriceAdvice Change(long price, PriceLimit? limit)
    {
        var (isRise, gain) = (price > _today, Math.Round(offer.GetGain(price)));
        var chance = Math.Round(Math.Min(0.99, offer.GetChance(price)), 2);
        var units = Math.Abs(Math.Pow((double)price / _today, offer.Elasticity!.Value) - 1);
        var sales = units < 0.005 ? "about as many" : $"{units:0%} {(isRise ? "fewer" : "more")}";
        var source = offer.HasOwnEvidence ? "its own sales" : "similar products";
        return Keep("") with
        {
            Action = isRise ? "raise" : "lower",
            AdvisedPrice = price,
            ExpectedGain = (long)gain,
            ChanceOfGain = chance,
            Limit = limit?.Name,
            Reason = $"{(isRise ? "Raise" : "Lower")} to {offer.Format(price)}. Judging by {source}, it would sell "
                + $"{sales} units and earn {offer.Format(gain)} more in {Offer.Days} days. "
                + $"The chance of a gain is {chance:0%}."
                + (price < offer.MinTried || price > offer.MaxTried ? " This price has not been tried." : "")
                + (limit is null ? "" : $" A larger step is ruled out by {limit.Text}."),
        };
    }

    private PriceAdvice? Test(string why)
    {
        var (daily, dispersion) = (offer.Units / Offer.Days, offer.Dispersion ?? UsualDispersion);
        var ideal = PriceTestDesign.Propose(_today, offer.BreakEven, daily, dispersion, offer.Elasticity).TestPrice;
        double Step(long price) => Math.Abs(price - _today);
        bool IsAllowed(long price) => _limits.All(limit => limit.Name == TriedPrices || limit.Allows(price));
        bool MayPay(long price) =>
            offer.Elasticity is null || offer.GetGain(price, Math.Sign(price - _today)) > MinTestGain * Margin;
        bool GoesOtherWay(long price) => price > _today != ideal > _today;
        var other = Candidates
            .Where(price => Step(price) >= MinTestChange * _today && IsAllowed(price) && MayPay(price))
            .OrderBy(GoesOtherWay)
            .ThenBy(price => Math.Abs(Step(price) - Step(ideal)))
            .FirstOrDefault();
        if (other == 0)
        {
            return null;
        }

        if (offer.TestedInstead is { } name)
        {
            return Keep($"{why} A test of {name} stands for its category.");
        }

        var design = PriceTestDesign.Create(_today, other, daily, dispersion, offer.Elasticity);
        if (design.IsFutile)
        {
            return Keep($"{why} It sells too little for a price test.");
        }

        if (7 * design.Weeks > Offer.Days && offer.LaterUnits < OffSeasonShare * offer.Units)
        {
            return Keep($"{why} Its season ends before a price test could finish.");
        }

        return Keep("") with
        {
            Action = "test",
            Test = new AdvisedTest(other, design.Weeks, design.IsFeasible),
            Reason = $"Test {offer.Format(other)} for {design.Weeks} weeks. {why}"
                + (offer.IsUntried ? " The result also counts for the rest of its category." : "")
                + (design.IsFeasible ? "" : " It sells too little for a clear result, so expect a rough one."),
        };
    }

    private PriceAdvice Keep(string why) => new()
    {
        ProductId = offer.Variants[0].ProductId,
        ProductIds = [.. offer.Variants.Select(variant => variant.ProductId)],
        Name = offer.Name,
        Category = offer.Variants[0].Category,
        Action = "keep",
        Reason = $"Keep {offer.Format(_today)}. {why}" + (_today < offer.BreakEven ? " It sells below its cost." : ""),
        Price = _today,
        AdvisedPrice = _today,
        Revenue = (long)Math.Round(offer.Units * _today * offer.PaidShare),
        NetRevenue = (long)Math.Round(offer.Units * _today * offer.PaidShare / (double)offer.TaxFactor),
        MinTried = offer.MinTried,
        MaxTried = offer.MaxTried,
        MarketPrice = offer.MarketPrice,
        PlannedPrice = offer.Planned?.Price,
    };
}
