using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Training.Data;

namespace Ecom.UnitTests.Training;

/// <summary>
/// Generates 90 days of payments, mostly fraudulent when both features are high or both are low. No linear model
/// separates them, and the rules detect half. Labels take two to eight days, and a payment without one is genuine after
/// ten.
/// </summary>
internal static class PlantedFraud
{
    public const int MaturityDays = 10;
    private const int PerDay = 40;
    private const int Days = 90;

    public static readonly DateTimeOffset Start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static JsonObject Header() => new()
    {
        ["names"] = new JsonArray("first", "second", "known_frauds"),
        ["unlabelled"] = new JsonArray("first", "second"),
        ["labelMaturityDays"] = MaturityDays,
    };

    /// <summary>Creates the payments, one per line, oldest first.</summary>
    public static List<JsonObject> Payments()
    {
        var random = new Random(7);
        var payments = new List<JsonObject>();
        for (var at = 0; at < Days * PerDay; at++)
        {
            var (first, second) = (random.NextDouble(), random.NextDouble());
            var odd = (first > 0.75 && second > 0.75) || (first < 0.25 && second < 0.25);
            var isFraud = random.NextDouble() < (odd ? 0.8 : 0.01);
            var (day, delay) = (at / (double)PerDay, 2 + (6 * random.NextDouble()));
            var payment = Payment(DayAt(day), first, second, random.Next(300));
            payments.Add(isFraud && day + delay < Days ? Labelled(payment, DayAt(day + delay), fraud: true) : payment);
        }

        return payments;
    }

    public static JsonObject Payment(DateTimeOffset at, double first, double second, int card) => new()
    {
        ["at"] = at,
        ["values"] = new JsonArray(first, second, null),
        ["score"] = first > 0.75 ? 0.6 : 0.1,
        ["card"] = card,
        ["refused"] = false,
        ["labels"] = new JsonArray(),
    };

    /// <summary>Returns the payment with an additional label.</summary>
    public static JsonObject Labelled(JsonObject payment, DateTimeOffset at, bool fraud)
    {
        payment["labels"]!.AsArray().Add(new JsonObject { ["at"] = at, ["fraud"] = fraud });
        return payment;
    }

    public static DateTimeOffset DayAt(double day) => Start.AddDays(day);

    public static DateTimeOffset GetTime(JsonObject payment) => payment["at"]!.GetValue<DateTimeOffset>();

    public static DataSource Source(IEnumerable<JsonObject> payments) => Lines([Header(), .. payments]);

    public static DataSource Lines(params IEnumerable<JsonObject> lines) => StubDataSource.With(
        Encoding.UTF8.GetBytes(string.Join('\n', lines.Select(line => line.ToJsonString(JsonSerializerOptions.Web)))),
        DataFeed.Payments);
}
