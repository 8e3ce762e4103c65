namespace Ecom.Hosting.Keys;

/// <summary>The roles that a person can have, and the scopes that each grants.</summary>
public static class Roles
{
    /// <summary>Reads reports and plans.</summary>
    public const string Viewer = "viewer";

    /// <summary>Decides fraud cases and writes fraud rules.</summary>
    public const string Fraud = "fraud";

    /// <summary>Orders stock and plans promotions.</summary>
    public const string Planner = "planner";

    /// <summary>Builds audiences.</summary>
    public const string Marketer = "marketer";

    /// <summary>Controls recommendations.</summary>
    public const string Merchandiser = "merchandiser";

    /// <summary>Trains and promotes models.</summary>
    public const string Scientist = "scientist";

    /// <summary>Keeps the system running and handles privacy requests.</summary>
    public const string Ops = "ops";

    /// <summary>Looks up customers, and sees their contact details.</summary>
    public const string Support = "support";

    /// <summary>Does everything, and manages people, keys and settings.</summary>
    public const string Admin = "admin";

    private static readonly OrderedDictionary<string, string[]> _scopes = new()
    {
        [Viewer] = [Scopes.View],
        [Fraud] = [Scopes.View, Scopes.Fraud, Scopes.Customers],
        [Planner] = [Scopes.View, Scopes.Planning],
        [Marketer] = [Scopes.View, Scopes.Marketing, Scopes.Customers],
        [Merchandiser] = [Scopes.View, Scopes.Merchandising],
        [Scientist] = [Scopes.View, Scopes.Models],
        [Ops] = [Scopes.View, Scopes.System, Scopes.Privacy, Scopes.Customers],
        [Support] = [Scopes.View, Scopes.Customers, Scopes.Contacts],
        [Admin] = [Scopes.Admin],
    };

    /// <summary>Every role.</summary>
    public static IReadOnlyList<string> All => _scopes.Keys;

    /// <summary>Returns the scopes that the roles grant together. An unknown role grants none.</summary>
    public static string[] GetScopes(params IEnumerable<string> roles) =>
        [.. roles.SelectMany(role => _scopes.GetValueOrDefault(role, [])).Distinct()];
}
