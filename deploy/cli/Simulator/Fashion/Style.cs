namespace Ecom.Cli.Simulator.Fashion;

/// <summary>An article in all its colours and sizes, with its hidden simulation parameters.</summary>
/// <param name="Name">The English name.</param>
/// <param name="GermanName">The German name.</param>
/// <param name="Category">The main category, whose first level is the department.</param>
/// <param name="Price">The price around which the list price moves, including tax.</param>
/// <param name="Popularity">The relative view frequency.</param>
public sealed record Style(string Name, string GermanName, string Category, decimal Price, double Popularity)
{
    /// <summary>The id of the parent product, which is the product id of a style without variants.</summary>
    public string Group { get; internal init; } = "";

    /// <summary>The brand.</summary>
    public string Brand { get; internal init; } = "";

    /// <summary>The part of the year in which it sells.</summary>
    public Season Season { get; internal init; }

    /// <summary>The only year in which it is sold, or null if it comes back every year.</summary>
    public int? Year { get; internal init; }

    /// <summary>The group of the previous year's style that it replaces, if any.</summary>
    public string? Replaces { get; internal init; }

    /// <summary>The group that is often bought with it, if any.</summary>
    public string? GoesWith { get; internal init; }

    /// <summary>The days that one unit of a consumable lasts, or null for other products.</summary>
    public int? LastsDays { get; internal init; }

    /// <summary>The components of a bundle. A bundle has no stock of its own.</summary>
    public IReadOnlyList<(string ProductId, int Quantity)> Parts { get; internal init; } = [];

    /// <summary>The probability that a view leads to the cart, at <see cref="Price"/>.</summary>
    public double CartChance { get; internal init; } = 0.22;

    /// <summary>The price elasticity of <see cref="CartChance"/>.</summary>
    public double Elasticity { get; internal init; }

    /// <summary>The probability that an order line is returned.</summary>
    public double ReturnRate { get; internal init; }

    /// <summary>The cost of one unit.</summary>
    public decimal Cost { get; internal init; }

    /// <summary>The supplier.</summary>
    public Supplier Supplier => HasSizes ? Supplier.Overseas : Supplier.Local;

    internal string Department { get; } = Category.Split(" / ")[0];

    internal bool HasSizes => Department is "Women" or "Men";

    internal bool HasColours => Department != "Care";

    /// <summary>The first day of sale. A style of one year is listed some weeks before its season.</summary>
    public DateOnly FirstDay => Year is { } year ? new(year, 3, 1) : DateOnly.MinValue;

    internal DateOnly LastDay => Year is { } year ? new(year, 9, 15) : DateOnly.MaxValue;
}

/// <summary>A product that can be ordered.</summary>
/// <param name="ProductId">The SKU.</param>
/// <param name="Style">Its style.</param>
/// <param name="Colour">The colour, if the style has colours.</param>
/// <param name="Size">The size, if the style has sizes.</param>
/// <param name="Share">Its expected share of the style's demand.</param>
public sealed record Variant(string ProductId, Style Style, string? Colour, string? Size, double Share)
{
    /// <summary>The display name.</summary>
    public string Name => Style.Name + Suffix;

    internal string Suffix => Colour is null ? "" : Size is null ? $" - {Colour}" : $" - {Colour} / {Size}";
}

/// <summary>The part of the year in which a style sells.</summary>
public enum Season
{
    /// <summary>The whole year.</summary>
    AllYear,

    /// <summary>From 1 April to 15 September.</summary>
    Summer,

    /// <summary>The whole year, but mostly in the cold months.</summary>
    Winter,

    /// <summary>From 1 November to 15 January.</summary>
    Christmas,
}

/// <summary>A supplier and its terms.</summary>
/// <param name="Id">The id.</param>
/// <param name="Name">The display name.</param>
/// <param name="LeadTimeDays">The mean days from order to delivery.</param>
/// <param name="LeadTimeDeviation">The standard deviation of the lead time, in days.</param>
/// <param name="ReviewDays">The days between the shop's orders.</param>
/// <param name="PackSize">Quantities are multiples of this.</param>
public sealed record Supplier(
    string Id, string Name, int LeadTimeDays, int LeadTimeDeviation, int ReviewDays, int PackSize)
{
    /// <summary>Supplies the clothes.</summary>
    public static Supplier Overseas { get; } = new("mekong", "Mekong Garments", 90, 7, 28, 4);

    /// <summary>Supplies accessories and care products.</summary>
    public static Supplier Local { get; } = new("pennine", "Pennine Supplies", 7, 1, 14, 6);
}
