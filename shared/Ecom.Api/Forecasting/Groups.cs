using System.Globalization;

namespace Ecom.Api.Forecasting;

/// <summary>The demand and stock of a group.</summary>
/// <param name="Group">The group's id.</param>
/// <param name="Name">The group's name.</param>
/// <param name="Variants">The number of variants on sale.</param>
/// <param name="SoldOut">The number of those without stock.</param>
/// <param name="Stock">The units in stock, or null if that is unknown.</param>
/// <param name="Next28Days">The units expected in the next 28 days, or null without a forecast.</param>
public sealed record GroupTotal(
    string Group, string Name, int Variants, int SoldOut, long? Stock, double? Next28Days);

/// <summary>A group with its size curve. Its figures are the sums of its variants.</summary>
/// <param name="Group">The group's id.</param>
/// <param name="Name">The group's name.</param>
/// <param name="Variants">The variants that are on sale.</param>
public sealed record GroupResponse(string Group, string Name, IReadOnlyList<GroupVariant> Variants)
{
    private static readonly string[] _sizes =
        ["XXS", "XS", "S", "SMALL", "M", "MEDIUM", "L", "LARGE", "XL", "XXL", "2XL", "XXXL", "3XL", "4XL"];

    /// <summary>The units expected in the next 28 days, or null without a forecast.</summary>
    public double? Next28Days =>
        Variants.All(one => one.Next28Days is null) ? null : Variants.Sum(one => one.Next28Days);

    /// <summary>The units in stock, or null if that is unknown.</summary>
    public long? Stock => SumStock(Variants);

    /// <summary>The units that each location last reported.</summary>
    public IReadOnlyDictionary<string, long> StockByLocation => Variants.SelectMany(one => one.StockByLocation)
        .AggregateBy(one => one.Key, 0L, (sum, one) => sum + one.Value).ToDictionary();

    /// <summary>The demand and stock of each size, colour or other value of an option, small sizes first.</summary>
    public IReadOnlyList<OptionShare> Curve =>
    [
        .. from variant in Variants
           from option in variant.Options
           group variant by (option.Key, option.Value) into same
           orderby same.Key.Key, GetRank(same.Key.Value), same.Key.Value
           select new OptionShare(same.Key.Key, same.Key.Value, same.Sum(one => one.Share ?? 0), SumStock([.. same])),
    ];

    private static long? SumStock(IReadOnlyList<GroupVariant> variants) =>
        variants.All(one => one.Stock is null) ? null : variants.Sum(one => (long?)one.Stock);

    /// <summary>Returns the number by which a size is sorted, or -1 for another value, such as a colour.</summary>
    public static double GetRank(string value) => double.TryParse(value, CultureInfo.InvariantCulture, out var size)
        ? size
        : Array.IndexOf(_sizes, value.ToUpperInvariant());
}

/// <summary>A variant in its group.</summary>
/// <param name="ProductId">The variant's id.</param>
/// <param name="Name">The variant's name.</param>
/// <param name="Options">What distinguishes it, such as its size.</param>
/// <param name="Share">Its share of the group's demand, from 0 to 1, or null without a forecast.</param>
/// <param name="Next28Days">The units expected in the next 28 days, with its own corrections and prices.</param>
/// <param name="Stock">The units in stock, or null if that is unknown.</param>
/// <param name="StockByLocation">The units that each location last reported.</param>
public sealed record GroupVariant(
    string ProductId,
    string Name,
    IReadOnlyDictionary<string, string> Options,
    double? Share,
    double? Next28Days,
    int? Stock,
    IReadOnlyDictionary<string, int> StockByLocation);

/// <summary>The variants that have one value of an option.</summary>
/// <param name="Option">The option, such as "size".</param>
/// <param name="Value">The value, such as "M".</param>
/// <param name="Share">Their share of the group's demand, from 0 to 1.</param>
/// <param name="Stock">Their units in stock, or null if that is unknown.</param>
public sealed record OptionShare(string Option, string Value, double Share, long? Stock);
