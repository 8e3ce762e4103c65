using Ecom.Console.Api;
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

    /// <summary>Returns whether the content security policy allows a picture from an address.</summary>
    public static bool CanShowPicture(this NavigationManager navigation, string? address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var url)
        && (url.Scheme == Uri.UriSchemeHttps || new Uri(navigation.BaseUri).IsBaseOf(url));

    /// <summary>Returns whether an address differs from the page's only in the order and page of its tables.</summary>
    public static bool OnlyMovesTable(this NavigationManager navigation, string address)
    {
        return Split(navigation.Uri).SetEquals(Split(address));

        HashSet<string> Split(string one) =>
        [
            .. navigation.ToAbsoluteUri(one).PathAndQuery.Split('?', '&')
                .Where(part => part.Split('=')[0].Split('-')[^1] is not ("page" or "sort")),
        ];
    }

    /// <summary>Sets or removes a filter, and returns all tables to their first page.</summary>
    public static void SetQuery(this NavigationManager navigation, string name, string? value) =>
        navigation.NavigateTo(navigation.GetAddress((name, FormInput.NullIfEmpty(value))));

    /// <summary>Returns the page's address with other filters, and with all tables on their first page.</summary>
    public static string GetAddress(this NavigationManager navigation, params (string Name, object? Value)[] filters)
    {
        var changes = QueryHelpers.ParseQuery(new Uri(navigation.Uri).Query).Keys
            .Where(key => key == "page" || key.EndsWith("-page", StringComparison.Ordinal))
            .ToDictionary(key => key, object? (_) => null);
        foreach (var (name, value) in filters)
        {
            changes[name] = value is DateOnly ? Resource.Escape(value) : value;
        }

        return navigation.GetUriWithQueryParameters(changes);
    }
}
