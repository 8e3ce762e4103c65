namespace Ecom.Algorithms.Customers;

/// <summary>Combines what the models know about a customer into one <see cref="CustomerCurve"/>.</summary>
/// <param name="repeats">Provides the curve that the customer's orders alone suggest.</param>
/// <param name="purchases">Corrects the level of that curve; null if none were trained.</param>
public sealed class CustomerPredictor(RepeatModel repeats, PurchaseModels? purchases)
{
    private const double Month = 30;
    private const double Quarter = 90;
    private const double MaxPresent = 0.999;

    // The share of the repeat model's uncertainty about a customer's rate that the purchase models leave.
    private const double UnexplainedShare = 0.7;

    // The weight of the purchase models in a buyer's spend, and the factor by which they may differ.
    private const double SpendWeight = 0.5;
    private const double MaxSpendRatio = 3;

    // How much of a rise above the repeat model's level is gone after the first 90 days.
    private const double Fade = 0.75;

    private readonly BetaGeometricModel _timing =
        BetaGeometricModel.FromParameters(repeats.Timing, leavesAfterFirst: true);

    private bool UsesVisits => purchases?.Later.Width > CustomerRow.OrderFeatureCount;

    // The weight of the repeat model in the probabilities. Visits reveal much that it cannot know, and a degenerate fit
    // cannot tell who has left.
    private double RepeatWeight => UsesVisits ? 0.25 : _timing.FitError is null ? 0.5 : 0;

    /// <summary>Whether there is a model for customers who have ordered.</summary>
    public bool HasModel => purchases is not null || repeats.FitError is null;

    /// <summary>Returns the curve of a customer, or null before their first order or without a model.</summary>
    /// <param name="past">The customer's orders and visits.</param>
    /// <param name="nowMs">The start of the curve, in Unix milliseconds. Later data is ignored.</param>
    public CustomerCurve? Predict(CustomerActivity past, long nowMs)
    {
        if (!HasModel || OrderSummary.Create(past.Orders, nowMs) is not { } own)
        {
            return null;
        }

        var rate = _timing.EstimateRate(own.History);
        var prior = CreateLevel(rate, _timing.ProbabilityAlive(own.History), own.Rhythm);
        var (level, value) = (prior, repeats.EstimateValue(own.Count, own.MeanValue));
        if (UsesPurchaseModels(past, own, nowMs) && purchases?.Estimate(past, nowMs) is { } estimate)
        {
            level = repeats.FitError is null
                ? Combine(prior, estimate, own, HasVisited(past, nowMs, Month))
                : prior.Match(estimate.Soon, estimate.Later);
            var spend = Math.Min(prior.OrdersOfBuyer, level.OrdersOfBuyer) * value.Mean;
            var ratio = own.MeanValue > 0 && estimate.Later > 0 ? estimate.MeanSpend / estimate.Later / spend : 1;
            spend *= Math.Pow(Math.Clamp(ratio, 1 / MaxSpendRatio, MaxSpendRatio), SpendWeight);
            value = value with { Mean = spend / level.OrdersOfBuyer };
        }

        return CreateCurve(level, prior, rate, value).Follow(own.Rhythm);
    }

    /// <summary>Returns the purchase models' reasons, or none if the orders alone mostly decide the curve.</summary>
    public IReadOnlyList<CustomerReason> Explain(CustomerActivity past, long nowMs)
    {
        return OrderSummary.Create(past.Orders, nowMs) is { } own && UsesPurchaseModels(past, own, nowMs)
            && (repeats.FitError is not null || own.Rhythm.Regularity < 0.5)
                ? purchases?.Later.Score(past.Orders, past.Visits, nowMs)?.WhyBuys ?? []
                : [];
    }

    /// <summary>Returns the curve of a customer without an order.</summary>
    /// <param name="within30">The probability of a first order within 30 days.</param>
    /// <param name="within90">The same within 90 days.</param>
    public CustomerCurve PredictFirstOrder(double within30, double within90)
    {
        var rate = _timing.EstimateRate(default);
        var prior = CreateLevel(rate, present: 1, OrderRhythm.None);

        // A first order takes longer than a repeat. At most half of those who will order do so within 90 days.
        prior = prior with { Orders90 = Math.Min(prior.Orders90, prior.Count.ToMean(0.5)) };
        return CreateCurve(prior.Match(within30, within90), prior, rate, repeats.EstimateValue(0, 0));
    }

    // The purchase models have not seen customers who kept nothing, or who order without visiting, as in a store.
    private bool UsesPurchaseModels(CustomerActivity past, OrderSummary own, long nowMs) => repeats.FitError is not null
        || (own.MeanValue > 0 && (!UsesVisits || own.DaysSinceOrder >= Quarter || HasVisited(past, nowMs, Quarter)));

    private static bool HasVisited(CustomerActivity past, long nowMs, double days) => Array.Exists(
        past.Visits, visit => visit.KnownMs < nowMs && nowMs - visit.AtMs <= days * TimeSpan.MillisecondsPerDay);

    // Models from little data can be far off. They may not write off a customer who has just ordered, or raise the
    // odds of one who has not been seen lately.
    private Level Combine(Level prior, PurchaseEstimate estimate, OrderSummary own, bool hasVisited)
    {
        var hasOrdered = own.DaysSinceOrder < Month;
        var weight = (1 - RepeatWeight) * (1 - own.Rhythm.Regularity);
        var min = hasOrdered ? 0.5 : 0;
        var max = UsesVisits && !hasVisited ? 1 : 1_000;
        var within30 = Correct(Math.Max(0.003, prior.Within30), estimate.Soon);
        var within90 = Correct(Math.Max(0.01, prior.Within90), estimate.Later);

        // Soon after an order, a lower probability means a slower customer as much as a lost one.
        var pace = hasOrdered ? Math.Min(1, within90 / prior.Within90) : 1;
        return (prior with { Orders90 = prior.Orders90 * pace }).Match(within30, within90);

        double Correct(double before, double learnt)
        {
            var odds = before / (1 - before);
            return 1 - (1 / (1 + (odds * Math.Clamp(Math.Pow(learnt / (1 - learnt) / odds, weight), min, max))));
        }
    }

    private Level CreateLevel(OrderRate rate, double present, OrderRhythm rhythm)
    {
        var season = repeats.NextSeason / repeats.PastSeason;
        var month = rate.ExpectedOrders(Month) * season;
        var quarter = Math.Min(Quarter, rate.ExpectedOrders(Quarter) * season);
        if (month < 1)
        {
            // Whether a regular customer orders this month depends on when they are due, give or take ten days.
            var due = Math.Clamp(0.5 + ((Month - rhythm.DueInDays) / 20), 0, 1);
            month = double.Lerp(month, Math.Min(due, quarter), rhythm.Regularity);
        }

        var count = new OrderCount(double.Lerp(rate.Dispersion, -1, rhythm.Regularity));
        return new Level(Math.Clamp(present, 1e-6, MaxPresent), count, month, quarter);
    }

    private CustomerCurve CreateCurve(Level level, Level prior, OrderRate rate, OrderValue value)
    {
        var laterSeason = (CustomerCurve.Days - (Quarter * repeats.NextSeason)) / (CustomerCurve.Days - Quarter);
        var rise = Math.Max(1, level.Present * level.Orders90 / (prior.Present * prior.Orders90));
        var scale = level.Orders90 * laterSeason / repeats.NextSeason / Math.Pow(rise, Fade);
        var ofQuarter = rate.ExpectedOrders(Quarter);
        return new CustomerCurve(
            [(0, 0), (Month, Math.Min(Month, level.Orders30)), At(Quarter), At(180), At(270), At(CustomerCurve.Days)],
            level.Present,
            level.Count,
            value);

        (double, double) At(double day) =>
            (day, Math.Min(day, level.Orders90 + (scale * ((rate.ExpectedOrders(day) / ofQuarter) - 1))));
    }

    // The first 90 days of a curve: the probability that the customer has not left, and their orders in that case.
    private sealed record Level(double Present, OrderCount Count, double Orders30, double Orders90)
    {
        public double Within30 => Present * Count.ToProbability(Orders30);

        public double Within90 => Present * Count.ToProbability(Orders90);

        public double OrdersOfBuyer => Orders90 / Count.ToProbability(Orders90);

        // A lower probability means that the customer may have left. One that even their presence cannot explain
        // means that they order more often, and leaves less doubt about their rate.
        public Level Match(double within30, double within90)
        {
            within90 = Math.Clamp(Math.Max(within30, within90), 1e-6, 0.995);
            var doubt = Math.Sqrt(Math.Min(1, (1 - within90) / (1 - Count.ToProbability(Orders90))));
            var count = new OrderCount(Math.Min(Count.Dispersion, Count.Dispersion * UnexplainedShare * doubt));
            var orders = Math.Max(Orders90, count.ToMean(within90 / MaxPresent));
            var present = within90 / count.ToProbability(orders);

            // The more orders are expected, the closer the first month's share of them must be to a third.
            var freedom = 2 / (2 + orders);
            var share = count.ToMean(Math.Min(0.9999, within30 / present)) / orders;
            return new Level(
                present, count, orders * Math.Clamp(share, 0.3 * (1 - freedom), 0.4 + (0.5 * freedom)), orders);
        }
    }
}
