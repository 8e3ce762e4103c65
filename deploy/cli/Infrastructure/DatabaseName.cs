using System.Text.RegularExpressions;
using Npgsql;

namespace Ecom.Cli.Infrastructure;

/// <summary>Reads the name of an installation's database, and derives the names of its roles.</summary>
internal static partial class DatabaseName
{
    public const string Default = "ecom";

    /// <summary>Returns the database of a connection string; null if it names none, or one of the server's.</summary>
    public static string? Find(string? administrator) =>
        new NpgsqlConnectionStringBuilder(administrator).Database is { } name and not ("" or "postgres" or "template1")
            ? name
            : null;

    /// <exception cref="SetupException">The roles or a restore's databases cannot be named after it.</exception>
    public static string Validate(string name) => Usable().IsMatch(name)
        ? name
        : throw new SetupException(
            "Database= in ECOM_POSTGRES must have at most 40 letters, digits, underscores and hyphens, and must not "
            + "end in _unfinished or _replaced.");

    /// <summary>Names a role. All databases of a server share its roles.</summary>
    public static string GetRole(string database, string purpose) =>
        database == Default ? $"ecom_{purpose}" : $"ecom_{database}_{purpose}";

    [GeneratedRegex(@"^[A-Za-z0-9_-]{1,40}(?<!_unfinished|_replaced)\z")]
    private static partial Regex Usable();
}
