using System.Text.Json;
using Ecom.Import.Customers;
using Ecom.Import.Mappings;

namespace Ecom.Import.Events;

/// <summary>Converts rows to payment and behaviour events.</summary>
public sealed class OtherEvents(EventJson json, People people)
{
    private static readonly HashSet<string> _aboutProducts = new(StringComparer.OrdinalIgnoreCase)
    {
        "Product Viewed", "Product Clicked", "Product Added", "Product Removed", "Product Added to Wishlist",
        "Product Reviewed", "Recommendation Shown", "Recommendation Clicked",
    };

    private static readonly HashSet<string> _lists =
        new(StringComparer.OrdinalIgnoreCase) { "Product List Viewed", "Cart Viewed", "Checkout Started" };

    private static readonly string[] _listKeyFields =
        [Targets.Event, Targets.Time, Targets.Customer, Targets.CustomerKey, Targets.Email, Targets.Visitor];

    /// <summary>Returns whether all stored properties of an event have mapping fields.</summary>
    public static bool HasFields(string name) =>
        _aboutProducts.Contains(name) || _lists.Contains(name) || name is "page" or "Products Searched";

    /// <summary>Returns whether two rows are products of the same list, cart or checkout.</summary>
    public static bool AreOneList(Record one, Record other) =>
        one[Targets.Event] is { } name && _lists.Contains(name)
        && Array.TrueForAll(_listKeyFields, target => one[target] == other[target]);

    /// <summary>
    /// Returns the events of a row, or of the rows of one object. Only the first product event of an object has a name.
    /// </summary>
    public IEnumerable<(string? Name, PreparedEvent Item)> Create(IReadOnlyList<Record> rows, RowErrors errors)
    {
        if (rows.Time(Targets.Time, errors) is not { } at)
        {
            if (errors.Found.Count == 0)
            {
                errors.Add(rows[0], "the row has no time");
            }

            return [];
        }

        return rows[0].Kind == RecordKind.Payments
            ? new PaymentEvents(json, people).Create(rows, at, errors) : Behaviour(rows, at, errors);
    }

    private IEnumerable<(string? Name, PreparedEvent Item)> Behaviour(
        IReadOnlyList<Record> rows, DateTimeOffset at, RowErrors errors)
    {
        var name = rows[0][Targets.Event]!;
        var isAboutProducts = _aboutProducts.Contains(name);
        if (isAboutProducts && rows.First(Targets.Product) is null)
        {
            errors.Add(rows[0], "the row has no product");
            return [];
        }

        var actor = people.GetActor(rows, "");
        if (actor is { Customer: null, Visitor: "" })
        {
            errors.Add(rows[0], "the row names neither a customer nor a visitor");
            return [];
        }

        // Several products were added at once: one event each.
        var relevant = isAboutProducts ? rows.Where(row => row[Targets.Product] is not null).ToArray() : [rows[0]];
        return [.. relevant.Index().Select(one =>
            (one.Index == 0 ? name : null, Write(name, one.Item, rows, at, actor, errors)))];
    }

    private PreparedEvent Write(
        string name, Record row, IReadOnlyList<Record> rows, DateTimeOffset at, Actor actor, RowErrors errors)
    {
        // Events have no id in the file, so the same action, actor, product and time count as one event.
        var identity = $"{name}\n{at.UtcTicks}\n{actor.Customer}\n{actor.Visitor}\n{row[Targets.Product]}";
        var id = $"{row.Table.Source}-{EventJson.ComputeHash(identity):x16}";
        return json.Write(name, id, at, actor, to =>
        {
            WriteTexts(to, row, rows);
            if (_lists.Contains(name) && rows.First(Targets.Product) is not null)
            {
                var products = rows.Select(one => one[Targets.Product]).OfType<string>();
                to.WritePropertyName("products");
                JsonSerializer.Serialize(to, products.Select(product => new { product_id = product }));
            }

            EventJson.Write(to, "quantity", row.Number(Targets.Quantity, errors));
            if (row.Number(Targets.Price, errors) is { } price)
            {
                to.WriteNumber("price", price);
                EventJson.Write(to, "currency", rows.Currency());
            }

            EventJson.Write(to, "rating", row.Number("rating", errors));
            EventJson.Write(to, "position", row.Number("position", errors));
            if (name.Equals("Products Searched", StringComparison.OrdinalIgnoreCase))
            {
                EventJson.Write(to, "results", OptionalFields.ReadNumber(row, OptionalFields.Results));
            }

            CustomProperties.Write(to, row, errors);
        }) with
        {
            Rows = _lists.Contains(name) ? [.. rows.Select(one => one.Place).Distinct()] : [row.Place],
        };
    }

    private static void WriteTexts(Utf8JsonWriter to, Record row, IReadOnlyList<Record> rows)
    {
        EventJson.Write(to, "product_id", row[Targets.Product]);
        EventJson.Write(to, "category", row["category"]);
        EventJson.Write(to, "query", rows.First("query"));
        EventJson.Write(to, "path", rows.First("path"));
        EventJson.Write(to, "recommendation_id", rows.First("recommendation"));
    }
}
