namespace Ecom.Cli.Simulator.Fashion;

/// <summary>Decides what the visitors of one day want. It does not know the stock.</summary>
internal sealed class Preferences
{
    public const double PartnerChance = 0.35;

    private const int MaxViews = 10;
    private static readonly double[] _channelSums = ShopCalendar.RunningSums(Channel.All.Select(one => one.Share));

    private readonly Assortment _assortment;
    private readonly FashionCalendar _calendar;
    private readonly DateOnly _day;
    private readonly bool _hasShifted;
    private readonly double[] _styleSums;

    public Preferences(FashionOptions options, Assortment assortment, FashionCalendar calendar, DateOnly day)
    {
        (_assortment, _calendar, _day) = (assortment, calendar, day);
        _hasShifted = options.Has(IncidentKind.TasteShift, day);
        _styleSums = ShopCalendar.RunningSums(assortment.Styles.Select(style =>
            FashionCalendar.GetInterest(style, day) * (_hasShifted ? 1 / style.Popularity : style.Popularity)));
    }

    public Intent Draw(Arrival arrival, RandomStream random)
    {
        var visitor = arrival.Visitor;
        var channel = Channel.All[random.Weighted(_channelSums)];
        if (arrival.Refill is not null || (channel.Medium == "email" && !visitor.LikesNewsletters))
        {
            channel = Channel.Direct;
        }

        var isPasserBy = visitor.Customer.Id is null;
        var goal = !random.Chance(channel.CheckoutChance * (isPasserBy ? 0.25 : 1)) ? FunnelStep.Cart
            : random.Chance(0.15) ? FunnelStep.Checkout
            : FunnelStep.Order;
        var views = new List<(int Product, int Quantity)>();
        if (arrival.Refill is { } refill)
        {
            goal = FunnelStep.Order;
            views.Add((_assortment.GetProducts(refill.Group).Single(), 1));
        }

        var browses = random.Chance(isPasserBy || arrival.Refill is not null ? 0.5 : 0.9);
        for (var left = browses ? Math.Min(MaxViews, random.Geometric(2.6)) : 0; left > 0; left--)
        {
            var style = DrawStyle(visitor.Customer, random);
            var units = random.Chance(0.08) ? 2 : 1;
            var isWanted = random.Chance(_calendar.GetCartChance(style, _day));
            views.Add((_assortment.DrawProduct(style.Group, visitor.Size, random), isWanted ? units : 0));
            if (isWanted && style.GoesWith is { } partner && random.Chance(PartnerChance))
            {
                views.Add((_assortment.DrawProduct(partner, visitor.Size, random), 1));
            }
        }

        return new Intent(channel, [.. views.DistinctBy(view => view.Product)], goal);
    }

    private Style DrawStyle(Customer customer, RandomStream random)
    {
        var catalogue = _assortment.Catalogue;
        var shift = _hasShifted ? catalogue.Categories / 2 : 0;
        var department = customer.Favourites[0] % 2 == 0 ? "Women" : "Men";
        while (true)
        {
            var style = _assortment.Styles[random.Weighted(_styleSums)];
            var isFavourite = customer.Favourites.Any(
                category => catalogue.CategoryName((category + shift) % catalogue.Categories) == style.Category);
            var fit = !style.HasSizes ? 0.55 : style.Department == department ? 1 : 0.1;
            if (random.Chance(fit * (isFavourite ? 1 : 0.35) * (style.Brand == customer.FavouriteBrand ? 1 : 0.6)))
            {
                return style;
            }
        }
    }
}

/// <summary>What a visitor will do if everything is in stock and the shop works.</summary>
/// <param name="Channel">Where the visitor comes from.</param>
/// <param name="Views">The products to view, with the units to put into the cart.</param>
/// <param name="Goal">How far the visitor goes with a cart.</param>
internal sealed record Intent(Channel Channel, IReadOnlyList<(int Product, int Quantity)> Views, FunnelStep Goal);
