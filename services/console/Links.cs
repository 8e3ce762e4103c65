using System.Globalization;
using Ecom.Console.Api;

namespace Ecom.Console;

/// <summary>The addresses of the pages that other pages link to.</summary>
internal static class Links
{
    public static string Product(string id) => Escape($"/products/{id}");

    /// <summary>Returns the address of all plans of one kind, including past ones.</summary>
    public static string Calendar(string kind) => Escape($"/stock/calendar?kind={kind}&past=true");

    /// <summary>Returns the address of the sales of some days, with filters such as "channel:email".</summary>
    public static string Sales(DateOnly from, DateOnly to, params string[] filters) =>
        Escape($"/sales?from={from}&to={to}") + string.Concat(filters.Select(filter => Escape($"&filter={filter}")));

    public static string Customer(string id) => Escape($"/customers/{id}");

    public static string Order(string id) => Escape($"/customers/orders/{id}");

    public static string Audience(Guid id) => $"/audiences/{id}";

    public static string Campaign(Guid id) => $"/campaigns/{id}";

    public static string Destination(Guid id) => $"/destinations/{id}";

    public static string Payment(string id) => Escape($"/fraud/payments/{id}");

    public static string Case(object id) => Escape($"/fraud/cases/{id}");

    public static string Ring(Guid id) => Escape($"/fraud/rings/{id}");

    public static string Placement(string name) => Escape($"/recommendations/placements/{name}");

    public static string Experiment(string name) => Escape($"/recommendations/experiments/{name}");

    public static string Model(string name) => Escape($"/models/{name}");

    public static string Trace(string id) => Escape($"/traces/{id}");

    /// <summary>Reads the id that follows a prefix. The router does not tell the ids a/b and a%2Fb apart.</summary>
    public static string? ReadId(string address, string prefix) =>
        new Uri(address).AbsolutePath is var path && path.LastIndexOf('/') == prefix.Length - 1
        && path.StartsWith(prefix, StringComparison.Ordinal)
            ? Uri.UnescapeDataString(path[prefix.Length..])
            : null;

    /// <summary>Formats an address, escaping each of its values.</summary>
    public static string Escape(FormattableString address) => string.Format(
        CultureInfo.InvariantCulture, address.Format, [.. address.GetArguments().Select(Resource.Escape)]);
}
