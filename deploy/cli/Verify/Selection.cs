using System.Security.Cryptography;

namespace Ecom.Cli.Verify;

/// <summary>The entities to verify.</summary>
internal sealed record Selection
{
    public required IReadOnlyList<string> Customers { get; init; }

    public required IReadOnlyList<string> Products { get; init; }

    public required IReadOnlyList<string> Cards { get; init; }

    public required IReadOnlyList<string> Devices { get; init; }

    /// <summary>The days of sales; null for all.</summary>
    public IReadOnlyList<string>? Days { get; init; }

    /// <summary>Draws a random sample of each entity type, or selects all if the sample size is null.</summary>
    public static Selection Create(ShopTruth truth, int? sample)
    {
        return new Selection
        {
            Customers = Draw(truth.Customers),
            Products = Draw(truth.Products.Keys),
            Cards = Draw(truth.Cards.Keys),
            Devices = Draw(truth.Devices.Keys),
        };

        string[] Draw(IEnumerable<string> all)
        {
            string[] ids = [.. all];
            if (sample is not { } max || ids.Length <= max)
            {
                return ids;
            }

            RandomNumberGenerator.Shuffle<string>(ids);
            return ids[..max];
        }
    }

    /// <summary>Selects the entities that have differences.</summary>
    public static Selection Create(IReadOnlyCollection<Difference> differences)
    {
        return new Selection
        {
            Customers = Create(Subject.Customer),
            Products = Create(Subject.Product),
            Cards = Create(Subject.Card),
            Devices = Create(Subject.Device),
            Days = Create(Subject.Day),
        };

        string[] Create(Subject subject) =>
            [.. differences.Where(one => one.Subject == subject).Select(one => one.Id).Distinct()];
    }
}
