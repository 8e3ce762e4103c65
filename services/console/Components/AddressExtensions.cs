using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;

namespace Ecom.Console.Components;

/// <summary>Reads and changes the filters in the page's address.</summary>
internal static class AddressExtensions
{
    public static string? GetQuery(this NavigationManager navigation, string name) =>
        QueryHelpers.ParseQuery(new Uri(navigation.Uri).Query).GetValueOrDefault(name) is [{ Length: > 0 } value, ..]
            ? value
            : null;

    /// <summary>Sets or removes a filter, and returns all tables to their first page.</summary>
    public static void SetQuery(this NavigationManager navigation, string name, string? value)
    {
        var changes = QueryHelpers.ParseQuery(new Uri(navigation.Uri).Query).Keys
            .Where(key => key == "page" || key.EndsWith("-page", StringComparison.Ordinal))
            .ToDictionary(key => key, object? (_) => null);
        changes[name] = string.IsNullOrWhiteSpace(value) ? null : value.Trim();
        navigation.NavigateTo(navigation.GetUriWithQueryParameters(changes));
    }
}
