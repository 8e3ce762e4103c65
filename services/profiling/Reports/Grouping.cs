namespace Ecom.Profiling.Reports;

/// <summary>An attribute by which customers are grouped.</summary>
/// <param name="Name">The name used in requests and responses.</param>
/// <param name="Sql">The SQL expression over a row of <c>profiles</c>. It yields a string or a band number.</param>
/// <param name="Bands">The bands, or null for a string attribute.</param>
internal sealed record Grouping(string Name, string Sql, Bands? Bands = null)
{
    private static readonly Bands _ages = new(0, 18, 25, 35, 45, 55, 65);
    private static readonly Bands _orders = new(0, 1, 2, 3, 5, 10);

    /// <summary>All grouping names, in display order.</summary>
    public static IReadOnlyList<string> Names { get; } =
        ["age", "gender", "country", "region", "city", "segment", "orders", "spent"];

    /// <param name="name">One of <see cref="Names"/>.</param>
    /// <param name="quintiles">The lower bounds of the second to fifth spend quintiles.</param>
    public static Grouping Create(string name, IReadOnlyList<long> quintiles) => name switch
    {
        "age" => InBands(name, "extract(year from @now at time zone @zone) - birth_year", _ages),
        "orders" => InBands(name, "orders", _orders),
        "spent" => InBands(name, "greatest(0, spent - refunded)", new Bands([0, 1, .. Rounded(quintiles)])),
        _ => new Grouping(name, name),
    };

    /// <summary>Returns the label of a value in responses, or null if the value is unknown.</summary>
    public string? Describe(string? value) =>
        value is null || Bands is null ? value : Bands.Names[int.Parse(value, null)];

    private static Grouping InBands(string name, string value, Bands bands) => new(
        name, $"width_bucket(({value})::bigint, array[{string.Join(',', bands.LowerBounds)}]::bigint[]) - 1", bands);

    // Round to two significant digits, so that the bands are easy to read.
    private static IEnumerable<long> Rounded(IReadOnlyList<long> quintiles) => quintiles
        .Select(amount =>
        {
            var unit = (long)Math.Pow(10, Math.Max(0, Math.Floor(Math.Log10(Math.Max(1, amount))) - 1));
            return (amount + (unit / 2)) / unit * unit;
        })
        .Where(amount => amount > 1)
        .Distinct();
}
