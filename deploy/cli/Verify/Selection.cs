using System.Security.Cryptography;

namespace Ecom.Cli.Verify;

/// <summary>The entities to verify.</summary>
internal sealed record Selection
{
    public required IReadOnlyList<string> Customers { get; init; }

    public required IReadOnlyList<string> Products { get; init; }

    public required IReadOnlyList<string> Cards { get; init; }

    public required IReadOnlyList<string> Devices { get; init; }

    /// <summary>Draws a random sample of each entity type, or selects all if the sample size is null.</summary>
    public static Selection Of(ShopTruth truth, int? sample)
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
            if (sample is not { } most || ids.Length <= most)
            {
                return ids;
            }

            RandomNumberGenerator.Shuffle<string>(ids);
            return ids[..most];
        }
    }

    /// <summary>Selects the entities that have differences.</summary>
    public static Selection Of(IReadOnlyCollection<Difference> differences)
    {
        return new Selection
        {
            Customers = Of(Subject.Customer),
            Products = Of(Subject.Product),
            Cards = Of(Subject.Card),
            Devices = Of(Subject.Device),
        };

        string[] Of(Subject subject) =>
            [.. differences.Where(one => one.Subject == subject).Select(one => one.Id).Distinct()];
    }
}
