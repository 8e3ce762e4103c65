using System.Text;
using System.Text.Json;

namespace Ecom.Testing;

/// <summary>
/// Generates interactions with a known structure: customers of a taste buy that taste's products one after the other,
/// and occasionally one of another taste. All tastes are equally popular, so popularity cannot separate them.
/// </summary>
public static class PlantedTastes
{
    private const int ProductsPerTaste = 12;

    /// <summary>Gets the time of the first event.</summary>
    public static DateTimeOffset Start { get; } = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Lines as the feature store sends them: one JSON object per line.</summary>
    /// <param name="customers">The number of customers. Each has 8 interactions.</param>
    /// <param name="tastes">The number of tastes.</param>
    /// <param name="seed">The random seed.</param>
    /// <param name="structured">False makes all purchases random, so that there is nothing to learn.</param>
    public static string[] Lines(int customers = 200, int tastes = 5, int seed = 1, bool structured = true)
    {
        var random = new Random(seed);
        var lines = new List<string>();
        for (var customer = 0; customer < customers; customer++)
        {
            var taste = Enumerable.Range(customer % tastes * ProductsPerTaste, ProductsPerTaste);
            var all = Enumerable.Range(0, tastes * ProductsPerTaste);
            var products = (structured ? taste : all).ToArray();
            random.Shuffle(products);
            for (var step = 0; step < 8; step++)
            {
                var product = random.NextDouble() < 0.1 ? random.Next(tastes * ProductsPerTaste) : products[step];
                lines.Add(JsonSerializer.Serialize(
                    new
                    {
                        customerId = $"c{customer}",
                        productId = $"p{product}",
                        kind = "purchase",
                        weight = 1.0,
                        at = Start.AddDays((step * 10) + (10 * random.NextDouble())),
                    },
                    JsonSerializerOptions.Web));
            }
        }

        return [.. lines];
    }

    /// <summary>Lines of browsers that come once, and each view four consecutive products of forty.</summary>
    public static string[] Visits(int browsers, DateTimeOffset start, TimeSpan pause) =>
    [
        .. from view in Enumerable.Range(0, 4 * browsers)
           let browser = view / 4
           select JsonSerializer.Serialize(new
           {
               anonymousId = $"b{start.Ticks}-{browser}",
               productId = $"p{((7 * browser) + (view % 4)) % 40}",
               kind = "ProductViewed",
               weight = 1,
               at = start + (view * pause),
           }),
    ];

    /// <summary>Joins lines into a response body.</summary>
    public static byte[] ToBody(IEnumerable<string> lines) => Encoding.UTF8.GetBytes(string.Join('\n', lines) + "\n");
}
