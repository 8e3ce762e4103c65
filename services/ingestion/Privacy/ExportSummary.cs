using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Ecom.Import.Vendors;
using Ecom.Shops.Tables;

namespace Ecom.Ingestion.Privacy;

/// <summary>Writes the main facts of an export in words that the person can read.</summary>
internal static partial class ExportSummary
{
    public static string Write(Dictionary<string, IReadOnlyList<object>> documents)
    {
        var (own, profiling) = (Read(PrivacyServices.Own).FirstOrDefault(), Read(PrivacyServices.Profiling));
        var events = own.Items("events").Where(one => one.Text("kind") != "OrderChanged");
        var payments = Read(PrivacyServices.Fraud).SelectMany(one => one.Items("payments"));
        string[] lines =
        [
            "A summary of your data",
            .. List("About you", DescribePerson(own)),
            .. List("Your consents", own.Items("consents").Select(one =>
                $"{one.Text("purpose")}: {(one.IsTrue("granted") ? "yes" : "no")} (recorded for {Day(one, "at")})")),
            .. List("Your orders", DescribeOrders(own)),
            .. List("What was recorded", events.GroupBy(one => one.Text("body.name") ?? ToWords(one.Text("kind")))
                .Select(all => $"{all.Key}: {all.Count()}, last on {all.Max(one => Day(one, "occurredAt"))}")),
            .. List("Your customer segment", profiling.Select(one => one.Text("profile.segment"))),
            .. List("Your group of similar buyers", profiling.Select(one => one.Text("profile.clusterName"))),
            .. List("Marketing lists that include you", ListNames("audiences").Union(ListNames("campaigns"))),
            .. List("Automatic fraud checks of your payments", payments.CountBy(one => one.Text("decision") ?? "None")
                .Select(decision => $"Result \"{decision.Key}\": {decision.Value}")),
            "",
            "The complete export has each of these records, and the predictions and decisions with their reasons.",
        ];
        return string.Concat(lines.Select(line => $"{line.ReplaceLineEndings(" ")}\n"));

        JsonElement[] Read(string service) =>
            [.. documents[service].Select(one => JsonSerializer.SerializeToElement(one, JsonSerializerOptions.Web))];

        IEnumerable<string?> ListNames(string list) =>
            profiling.SelectMany(one => one.Items(list)).Select(one => one.Text("audience") ?? one.Text("name"));
    }

    private static IEnumerable<string> DescribePerson(JsonElement own) =>
        from fact in new (string Label, string Path)[]
        {
            ("Name", "contact.name"), ("E-mail address", "contact.email"), ("Phone", "contact.phone"),
            ("Address", "contact.address"), ("City", "customer.city"), ("Region", "customer.region"),
            ("Country", "customer.country"), ("Year of birth", "customer.birthYear"), ("Gender", "customer.gender"),
        }
        where own.Text(fact.Path) is not null
        select $"{fact.Label}: {own.Text(fact.Path)}";

    // An order that has changed has a history, unless it has moved to someone else.
    private static IEnumerable<string> DescribeOrders(JsonElement own)
    {
        var events = own.Items("events").ToLookup(one => one.Text("kind"), one => one.At("body"));
        var unchanged = events["OrderPlaced"].ExceptBy(events["OrderChanged"].Select(GetId), GetId);
        return from order in own.Items("orders").UnionBy(unchanged, GetId)
            let currency = order.Text("total.currency")
            where currency is not null
            let refunded = order.Items("refunds").Sum(refund => refund.Number("total.amount"))
            orderby order.Time("placedAt")
            select $"{Day(order, "placedAt")}: order {GetId(order)}, {Money(order.Number("total.amount"), currency)}"
                + (order.Text("status") == "cancelled" ? ", cancelled" : "")
                + (refunded > 0 ? $", {Money(refunded, currency)} refunded" : "");

        static string? GetId(JsonElement order) => order.Text("orderId");
    }

    private static string Money(decimal? minorUnits, string currency)
    {
        var digits = Currencies.MinorDigits(currency) ?? 0;
        var amount = minorUnits / (decimal)Math.Pow(10, digits);
        return $"{amount?.ToString($"F{digits}", CultureInfo.InvariantCulture)} {currency}";
    }

    private static string[] List(string title, IEnumerable<string?> items) =>
        items.OfType<string>().ToArray() is [_, ..] all ? ["", title, .. all.Select(item => $"- {item}")] : [];

    private static string? Day(JsonElement item, string name) =>
        item.Time(name)?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static string ToWords(string? kind) =>
        kind == "CustomerIdentified" ? "Sign-in or change of your details" : InnerCapital().Replace(kind ?? "", " $0");

    [GeneratedRegex("(?<=[a-z])[A-Z]")]
    private static partial Regex InnerCapital();
}
