namespace Ecom.Cli.Simulator;

/// <summary>Makes up names and addresses. Equal keys give equal details.</summary>
public static class Contacts
{
    private static readonly string[] _women =
    [
        "Alice", "Amara", "Anna", "Chloe", "Clara", "Elena", "Emily", "Fatima", "Freya", "Grace", "Hannah", "Isla",
        "Julia", "Laura", "Leila", "Lucy", "Maya", "Mei", "Nina", "Olivia", "Priya", "Rosa", "Sophie", "Zoe",
    ];

    private static readonly string[] _men =
    [
        "Adam", "Arjun", "Ben", "Callum", "Daniel", "David", "Ethan", "Felix", "George", "Hugo", "Isaac", "Jack",
        "Jonas", "Kofi", "Leo", "Liam", "Marco", "Noah", "Omar", "Oscar", "Paul", "Samuel", "Thomas", "Wei",
    ];

    // Joined from two parts, so that few customers share a name.
    private static readonly string[] _starts =
        ["Ash", "Birch", "Black", "Brook", "Cran", "Fair", "Green", "Hart", "Holl", "Lang", "Nor", "Red", "Thorn"];

    private static readonly string[] _ends = ["by", "combe", "dale", "field", "ford", "ley", "more", "ton", "wood"];
    private static readonly string[] _streets = ["Road", "Street", "Lane", "Close", "Avenue"];

    /// <summary>Returns a first and a last name. The gender is "female", "male", or anything else for either.</summary>
    public static string GetName(string key, string? gender = null)
    {
        var random = new RandomStream(0, "name" + key);
        var isWoman = gender is "female" || (gender is not "male" && random.Chance(0.5));
        return $"{random.Pick(isWoman ? _women : _men)} {DrawSurname(random)}";
    }

    /// <summary>Returns an address at a domain for examples. The number tells namesakes apart.</summary>
    public static string GetEmail(string name, int number) => $"{name.Replace(' ', '.').ToLowerInvariant()}{number}@"
        + CustomerGenerator.Domains[number % CustomerGenerator.Domains.Length];

    /// <summary>Returns the street and postal code of a home.</summary>
    public static string GetAddress(string key, string country)
    {
        var random = new RandomStream(0, key + country);
        var street = $"{random.Int(1, 200)} {DrawSurname(random)} {random.Pick(_streets)}";
        return country == "GB"
            ? $"{street}, {DrawLetters()}{random.Int(1, 30)} {random.Int(1, 10)}{DrawLetters()}"
            : $"{street}, {random.Int(10_000, 100_000)}";

        string DrawLetters() => $"{(char)random.Int('A', 'Z' + 1)}{(char)random.Int('A', 'Z' + 1)}";
    }

    private static string DrawSurname(RandomStream random) => random.Pick(_starts) + random.Pick(_ends);
}
