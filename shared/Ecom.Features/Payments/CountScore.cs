namespace Ecom.Features.Payments;

/// <summary>Scores how unusual a count is, given the shop's baseline and the identifier's own past.</summary>
/// <remarks>
/// The score approximates −log10 of the tail probability with an exponential tail. It is 0 at the expected count, 2
/// where counts become rare, and linear beyond. Real counts come in clusters, so a Poisson tail would be far too thin.
/// </remarks>
internal static class CountScore
{
    // Fewer than this many buyers or cards may be the start of a slow attack.
    private const int MinEstablished = 4;

    // A rush brings other buyers than usual, so chance explains this share of it. Banks are fewer than networks.
    private const double MinRangeShare = 0.015;
    private const double MinShare = 0.002;

    // By how much a busy short, medium and long window exceeds the identifier's average.
    private static readonly double[] _peaks = [12, 3, 1];

    /// <summary>Returns the score of a count, and the highest count that is not rare.</summary>
    public static (double Score, double Limit) Compute(
        CountRow row, int at, double count, IdentifierHistory own, IdentifierHistory shop, Baselines baselines)
    {
        var (counted, window) = (row.Counted, row.Identifier.Windows[at]);
        var others = count - counted.Own;

        // Payments include retries and split orders, so they take over only where the distinct counts stop.
        if (others <= (counted.Name == CountTable.Payments.Name ? row.Identifier.MaxMembers : 0))
        {
            return default;
        }

        double expected;
        if (!row.Identifier.IsWide)
        {
            expected = ExpectFromPast(counted, at, others, own, baselines);
        }
        else if (counted.Name == CountTable.Failures.Name)
        {
            // One person who retries a card is not testing cards.
            var cards = own.Count("declined_cards", window);
            others = cards > 0 && cards < row.Identifier.MaxMembers ? cards : others;
            expected = ExpectDeclines(window, count, own, shop, baselines);
        }
        else
        {
            expected = ExpectFromShop(counted, window, others, own, shop, baselines);
        }

        var margin = baselines.GetRare(row, at) + expected + (2 * Math.Sqrt(expected));
        return (Math.Round(2 * Math.Max(0, others - expected) / margin, 2), GetLimit(row, expected + margin));
    }

    /// <summary>Returns the highest count that is not rare, given how many besides the payment's own are.</summary>
    public static double GetLimit(CountRow row, double rare) => Math.Ceiling(rare) - 1 + row.Counted.Own;

    // Only settled payments count as the past, so a running attack cannot make itself look normal.
    private static double ExpectFromPast(
        Counted counted, int at, double others, IdentifierHistory own, Baselines baselines)
    {
        var window = own.Identifier.Windows[at];
        var days = Math.Min(own.AgeDays, own.Identifier.Memory.TotalDays) - SignalDefinitions.SettledAfter.TotalDays;
        var payments = own.IsReputable ? own.Settled / Math.Max(7, days) * window.TotalDays * _peaks[at] : 0;
        if (counted.Filter is not null)
        {
            return Odds(baselines.DeclineShare) * Math.Max(payments, own.Count("purchases", window) - others);
        }

        if (payments == 0 || counted.Of == EventField.Purchase)
        {
            return payments;
        }

        // A regular's many payments do not explain many cards, but those of a store's many buyers do.
        var variety = Math.Max(own.EstablishedBuyers, own.OpenHolds > 0 ? 0 : own.CountSettled(counted));
        return variety < MinEstablished ? 0
            : variety < SignalDefinitions.MaxFirstBuyers ? Math.Min(payments, variety)
            : payments;
    }

    // Expects the usual proportion to the shop's other payments, so a sale that lifts everything is not unusual.
    private static double ExpectFromShop(
        Counted counted, TimeSpan window, double others, IdentifierHistory own, IdentifierHistory shop, Baselines usual)
    {
        if (counted.Name == CountTable.FailedChecks.Name)
        {
            return Odds(usual.DeclineShare) * Math.Max(0, own.Count("payments", window) - others);
        }

        var name = own == shop ? counted.Name : "payments";
        var rest = Math.Max(0, shop.Count("payments", window) - own.Count(name, window)) + 1;
        if (counted.Name == CountTable.NewBuyers.Name)
        {
            return Odds(usual.NewBuyerShare) * rest;
        }

        var day = own.Identifier.Windows[^1];
        var ownBefore = Math.Max(0, own.Count(name, own.Identifier.Memory) - own.Count(name, day));
        var allBefore = Math.Max(ownBefore, shop.Payments - shop.Count("payments", day));

        // In a shop without history, any card range may be the popular one.
        var doubt = others * 2 / (10 + allBefore);
        var chance = own.Identifier.Kind == EntityKind.CardRange ? MinRangeShare : MinShare;
        return (Math.Max(chance, (ownBefore + 1) / (allBefore - ownBefore + 5)) * rest) + doubt;
    }

    private static double ExpectDeclines(
        TimeSpan window, double declines, IdentifierHistory own, IdentifierHistory shop, Baselines baselines)
    {
        var payments = Math.Max(declines, own.Count("payments", window));
        var usual = Odds(baselines.DeclineShare) * (payments - declines);

        // An outage also hits returning buyers, or the rest of the shop. Card testing does neither.
        var returning = (own.Count("returning_failures", window) - 0.5) / Math.Max(0.2, 1 - baselines.NewBuyerShare);
        var elsewhere = (shop.Count("failures", window) - declines)
            / (Math.Max(0, shop.Count("payments", window) - payments) + 10);
        return Math.Max(usual, Math.Max(returning, (elsewhere - baselines.DeclineShare) * payments));
    }

    private static double Odds(double share) => share / (1 - share);
}
