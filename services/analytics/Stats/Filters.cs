using Ecom.Shops.Cleaning;
using Ecom.Shops.Tables;

namespace Ecom.Analytics.Stats;

/// <summary>Selects the rows that have one of the listed values in each filtered dimension.</summary>
internal sealed class Filters
{
    public const int MaxCount = 50;

    private readonly Dictionary<Dimension, string[]> _values;

    private Filters(Dictionary<Dimension, string[]> values) => _values = values;

    public static Filters None { get; } = new([]);

    public IReadOnlyCollection<Dimension> Dimensions => _values.Keys;

    /// <summary>The accepted values of a dimension, or null if it is not filtered.</summary>
    public string[]? this[Dimension dimension] => _values.GetValueOrDefault(dimension);

    /// <summary>Parses filters such as <c>device:mobile</c>. The choices default to all dimensions.</summary>
    /// <exception cref="BadHttpRequestException">A filter is invalid, or there are too many.</exception>
    public static Filters Parse(IReadOnlyList<string>? filters, IReadOnlyList<Dimension>? choices = null) =>
        filters?.Count > MaxCount
            ? throw new BadHttpRequestException($"A request can have at most {MaxCount} filters.")
            : new((filters ?? [])
                .Select(filter => ParseOne(filter, choices ?? Dimension.All))
                .GroupBy(filter => filter.Dimension, filter => filter.Value)
                .ToDictionary(values => values.Key, values => values.ToArray()));

    /// <summary>Returns a copy in which a dimension accepts only these values.</summary>
    public Filters With(Dimension dimension, params string[] values) => new(new(_values) { [dimension] = values });

    public bool Accepts(Dimension dimension, string value) =>
        this[dimension] is not { } values
        || (dimension == Dimension.Category ? CategoryPath.IsWithinAny(value, values) : values.Contains(value));

    /// <summary>Returns a condition on a table that has the column of each filtered dimension.</summary>
    /// <param name="table">The name or alias of the table.</param>
    /// <param name="arguments">The statement's arguments, to which the values are added.</param>
    public string ToSql(string table, IDictionary<string, object?> arguments)
    {
        List<string> conditions = ["true"];
        foreach (var (dimension, values) in _values)
        {
            var (name, column) = ($"filter_{dimension}", $"{table}.{dimension.Column}");

            // The columns of visits are never null, and coalesce would hide their statistics from the planner.
            column = Dimension.OfVisits.Contains(dimension) ? column : $"coalesce({column}, '')";
            arguments[name] = values;
            conditions.Add(dimension == Dimension.Category
                ? $"lower({column} || ' / ') ^@ any(array(select lower(unnest(@{name}) || ' / ')))"
                : $"{column} = any(@{name})");
        }

        return string.Join(" and ", conditions);
    }

    private static (Dimension Dimension, string Value) ParseOne(string? filter, IReadOnlyList<Dimension> choices)
    {
        if (filter?.Split(':', 2) is not [var name, var value])
        {
            throw new BadHttpRequestException(
                $"Write a filter as dimension:value. The dimensions are {string.Join(", ", choices)}.");
        }

        var dimension = Dimension.Parse(name, choices);
        if (dimension.Values is { } known && value != "")
        {
            value = known.FirstOrDefault(one => one.Equals(value.Replace(' ', '_'), StringComparison.OrdinalIgnoreCase))
                ?? throw new BadHttpRequestException($"{dimension} must be {string.Join(", ", known)} or empty.");
        }

        return (dimension, dimension == Dimension.Category ? CategoryPath.CleanFilter(value)
            : dimension == Dimension.Country ? Countries.Code(value) ?? value
            : value);
    }
}
