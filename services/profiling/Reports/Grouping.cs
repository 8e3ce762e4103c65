namespace Ecom.Profiling.Reports;

/// <summary>Something that customers are counted by.</summary>
/// <param name="Name">Its name in requests and answers.</param>
/// <param name="Sql">Its value for a row of <c>profiles</c>: a text, or the number of a band.</param>
/// <param name="Bands">The bands; null for texts.</param>
internal sealed record Grouping(string Name, string Sql, Bands? Bands = null)
{
    private static readonly Bands _ages = new(0, 18, 25, 35, 45, 55, 65);
    private static readonly Bands _orders = new(0, 1, 2, 3, 5, 10);

    /// <summary>All names, in the order in which they are listed.</summary>
    public static IReadOnlyList<string> Names { get; } =
        ["age", "gender", "country", "region", "city", "segment", "orders", "spent"];

    /// <param name="name">One of <see cref="Names"/>.</param>
    /// <param name="fifths">Where the second to the last fifth of customers begin, by what they spent.</param>
    public static Grouping Of(string name, IReadOnlyList<long> fifths) => name switch
    {
        "age" => InBands(name, "extract(year from @now at time zone @zone) - birth_year", _ages),
        "orders" => InBands(name, "orders", _orders),
        "spent" => InBands(name, "greatest(0, spent - refunded)", new Bands([0, 1, .. Rounded(fifths)])),
        _ => new Grouping(name, name),
    };

    /// <summary>What a value is called in answers; null if it is unknown.</summary>
    public string? Describe(string? value) =>
        value is null || Bands is null ? value : Bands.Names[int.Parse(value, null)];

    private static Grouping InBands(string name, string value, Bands bands) => new(
        name, $"width_bucket(({value})::bigint, array[{string.Join(',', bands.Lowest)}]::bigint[]) - 1", bands);

    // To two digits, so that a band is easy to say.
    private static IEnumerable<long> Rounded(IReadOnlyList<long> fifths) => fifths
        .Select(amount =>
        {
            var unit = (long)Math.Pow(10, Math.Max(0, Math.Floor(Math.Log10(Math.Max(1, amount))) - 1));
            return (amount + (unit / 2)) / unit * unit;
        })
        .Where(amount => amount > 1)
        .Distinct();
}
