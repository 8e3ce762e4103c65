using Microsoft.AspNetCore.Http;

namespace Ecom.Hosting.Http;

/// <summary>
/// The fields by which a list can be sorted. The parameter <c>sort</c> names one, with a leading minus for descending
/// order.
/// </summary>
/// <typeparam name="TKey">What a field sorts by: an SQL expression, or a function of an item.</typeparam>
public sealed class SortFields<TKey>(params (string Name, TKey Key)[] fields)
{
    /// <summary>Describes the parameter for the API reference.</summary>
    public string Description => $"The field to sort by: {Names}. A leading minus sorts in descending order.";

    private string Names => string.Join(", ", fields.Select(one => one.Name));

    /// <exception cref="BadHttpRequestException">The field is unknown.</exception>
    public (TKey Key, bool IsDescending) Parse(string sort) =>
        Array.FindIndex(fields, one => one.Name == sort.TrimStart('-')) is >= 0 and var index
            ? (fields[index].Key, sort.StartsWith('-'))
            : throw new BadHttpRequestException($"sort must be one of {Names}, with or without a leading minus.");
}

/// <summary>Applies the parameter <c>sort</c>. Missing values come last in both directions.</summary>
public static class Sorting
{
    /// <summary>Returns a term for <c>order by</c>. Add a unique column after it, so that pages are stable.</summary>
    public static string ToSql(this SortFields<string> fields, string sort)
    {
        var (column, isDescending) = fields.Parse(sort);
        return isDescending ? $"{column} desc nulls last" : column;
    }

    /// <summary>Sorts items in memory. Equal items keep their order.</summary>
    public static IEnumerable<T> Apply<T>(this SortFields<Func<T, object?>> fields, IEnumerable<T> items, string sort)
    {
        var (key, isDescending) = fields.Parse(sort);
        var known = items.OrderBy(item => key(item) is null);
        return isDescending ? known.ThenByDescending(key) : known.ThenBy(key);
    }
}
