namespace Ecom.Api.Forecasting;

/// <summary>A product's current, past and planned prices. Amounts are in minor units of the base currency.</summary>
/// <param name="ProductId">The product's id.</param>
/// <param name="Name">The product's name.</param>
/// <param name="Price">The current list price, in minor units of the base currency.</param>
/// <param name="Cost">The cost of one unit, in minor units of the base currency.</param>
/// <param name="ExpectedPrice">
/// The price that customers are expected to pay, in minor units of the base currency.
/// </param>
/// <param name="Elasticity">
/// The price elasticity of demand. Null if prices have changed too rarely to estimate it.
/// </param>
/// <param name="ListPrices">The past changes of list price and cost.</param>
/// <param name="Planned">The planned list prices.</param>
/// <param name="Paid">The sales and the mean price of each day.</param>
/// <param name="NetPrice">The current list price without tax, in minor units of the base currency.</param>
public sealed record PricesResponse(
    string ProductId,
    string? Name,
    long? Price,
    long? Cost,
    long? ExpectedPrice,
    ElasticityEstimate? Elasticity,
    IReadOnlyList<ListPriceDay> ListPrices,
    IReadOnlyList<PlannedPrice> Planned,
    IReadOnlyList<PaidDay> Paid,
    long? NetPrice);

/// <summary>The price elasticity: the percentage change in demand for a price increase of one percent.</summary>
/// <param name="Expected">The estimate: at -2, a price that is 1% higher sells 2% less.</param>
/// <param name="Low95">The lower bound of the 95% interval.</param>
/// <param name="High95">The upper bound of the 95% interval.</param>
/// <param name="OwnShare">
/// The share of the estimate, from 0 to 1, that is based on the product's own sales rather than those of its category
/// and the shop.
/// </param>
public sealed record ElasticityEstimate(double Expected, double Low95, double High95, double OwnShare);

/// <summary>The list price and cost from a given day, in minor units of the base currency.</summary>
/// <param name="From">The first day on which these values apply.</param>
/// <param name="Price">The list price, in minor units of the base currency.</param>
/// <param name="Cost">The cost of one unit, in minor units of the base currency.</param>
/// <param name="Source">Where the price comes from: catalogue, sheet or orders.</param>
public sealed record ListPriceDay(DateOnly From, long? Price, long? Cost, string Source);

/// <summary>The units sold on a day and the mean price paid, in minor units of the base currency.</summary>
/// <param name="Day">The day, in the shop's time zone.</param>
/// <param name="Units">The number of units sold.</param>
/// <param name="Price">The mean price paid, in minor units of the base currency.</param>
public sealed record PaidDay(DateOnly Day, long Units, double Price);

/// <summary>A list price that applies from a future day.</summary>
public sealed record PlannedPrice
{
    public required string ProductId { get; init; }

    public required DateOnly FirstDay { get; init; }

    /// <summary>The list price, in minor units of the base currency.</summary>
    public required long Price { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The person or API key that set the price.</summary>
    public required string UpdatedBy { get; init; }
}

/// <summary>A product's price forecast. Amounts are in minor units of the base currency.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="FirstDay">First day of the first week.</param>
/// <param name="Price">Today's list price, or null if it is unknown.</param>
/// <param name="Own">
/// The price that the shop's customers are expected to pay, or null if no price is known.
/// </param>
/// <param name="Market">The expected median price of competitors, or null if none was seen before today.</param>
/// <param name="Competitors">The latest price of each competitor.</param>
public sealed record PriceForecastResponse(
    string ProductId,
    DateOnly FirstDay,
    long? Price,
    PriceForecast? Own,
    PriceForecast? Market,
    IReadOnlyList<MarketPrice> Competitors);

/// <summary>A price forecast for the coming weeks, in minor units of the base currency.</summary>
/// <param name="Method">
/// "reverting" if the price follows those of the other sellers and returns to its usual level, or else "stays".
/// </param>
/// <param name="Moves">The number of weeks in which the price changed.</param>
/// <param name="Error">The method's mean error over the last half year, as a share of the price.</param>
/// <param name="ErrorOfStaying">The mean error of assuming a constant price, for comparison.</param>
/// <param name="Weeks">The forecast for each week.</param>
public sealed record PriceForecast(
    string Method, int Moves, double Error, double ErrorOfStaying, IReadOnlyList<PriceWeek> Weeks)
{
    /// <summary>
    /// What the forecast is based on: history (its past prices), market (the prices of the other sellers), season (the
    /// sales of earlier years) and plans (planned prices and promotions).
    /// </summary>
    public IReadOnlyList<string> BasedOn { get; init; } = ["history"];

    /// <summary>The price in each past week, oldest first. The last week ends before the first day.</summary>
    public IReadOnlyList<long> History { get; init; } = [];
}

/// <summary>The expected price in a week, with its 80 % and 95 % intervals.</summary>
/// <param name="Week">The number of the week, where 1 is the coming week.</param>
/// <param name="Expected">Expected price.</param>
/// <param name="Low80">Lower end of the 80 % interval.</param>
/// <param name="High80">Upper end of the 80 % interval.</param>
/// <param name="Low95">Lower end of the 95 % interval.</param>
/// <param name="High95">Upper end of the 95 % interval.</param>
public sealed record PriceWeek(int Week, long Expected, long Low80, long High80, long Low95, long High95)
{
    /// <summary>A week whose price is planned.</summary>
    public static PriceWeek Known(int week, long price) => new(week, price, price, price, price, price);

    /// <summary>Expects another price. The intervals widen, because the change may not come.</summary>
    public PriceWeek Scale(double ratio)
    {
        long Times(long price, double factor) => (long)Math.Round(price * factor);
        var (low, high) = (Math.Min(1, ratio), Math.Max(1, ratio));
        return new(
            Week, Times(Expected, ratio),
            Times(Low80, low), Times(High80, high), Times(Low95, low), Times(High95, high));
    }
}

/// <summary>A competitor's price for a product on one day, in minor units.</summary>
public sealed record MarketPrice
{
    /// <summary>The seller's name.</summary>
    public required string Competitor { get; init; }

    public required DateOnly Day { get; init; }

    /// <summary>The price, in minor units of the base currency.</summary>
    public required long Price { get; init; }
}

/// <summary>The prices that a plan sets for one product.</summary>
public abstract record PriceSchedule
{
    public required string ProductId { get; init; }

    /// <summary>The regular price, in minor units of the base currency.</summary>
    public required long Price { get; init; }

    /// <summary>The changes of price, in date order.</summary>
    public IReadOnlyList<PriceStep> Steps { get; init; } = [];
}

/// <summary>A price that applies until the next step.</summary>
/// <param name="FirstDay">The first day, in the shop's time zone.</param>
/// <param name="Price">The price, in minor units of the base currency.</param>
public sealed record PriceStep(DateOnly FirstDay, long Price);

/// <summary>A price for the shop to charge.</summary>
/// <param name="ProductId">The product's id.</param>
/// <param name="FirstDay">The first day, in the shop's time zone.</param>
/// <param name="Price">The price, in minor units of the base currency.</param>
/// <param name="RegularPrice">The price before the plan, in minor units of the base currency.</param>
public sealed record ScheduledPrice(string ProductId, DateOnly FirstDay, long Price, long RegularPrice);
