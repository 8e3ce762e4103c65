using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Npgsql;

namespace Ecom.Cli.Setup;

/// <summary>What a database says about its installation. It is a comment on ingestion's schema.</summary>
/// <param name="Id">The installation that has claimed it, or null.</param>
/// <param name="Key">The fingerprint of the privacy key that belongs to its data, or null.</param>
/// <param name="HasTables">Whether it has any table, of Ecom or another program.</param>
internal sealed record DatabaseClaim(string? Id, string? Key, bool HasTables)
{
    /// <summary>The variable that names a database which the installation may take from another one.</summary>
    public const string TakeOverName = "ECOM_TAKE_OVER";

    private const string Advice =
        "Give a new installation its own secrets, and name a new database with Database= in ECOM_POSTGRES.";

    /// <summary>Verifies that an installation may use its database, without changing anything.</summary>
    /// <param name="administrator">The connection string of PostgreSQL's administrator.</param>
    /// <param name="own">The installation.</param>
    /// <param name="replacesData">Whether the data is about to be replaced, so that its key may differ.</param>
    /// <param name="cancellation">Stops the check.</param>
    /// <exception cref="SetupException">The database belongs to someone else, or to another privacy key.</exception>
    public static async Task<DatabaseClaim> CheckAsync(
        string administrator, InstallationIdentity own, bool replacesData, CancellationToken cancellation)
    {
        if (!await ServiceDatabase.ExistsAsync(administrator, own.Database, cancellation))
        {
            return new DatabaseClaim(null, null, HasTables: false);
        }

        await using var database = await DatabaseSession.OpenAsync(administrator, own.Database, cancellation);
        var claim = await ReadAsync(database);
        var hasKey = claim.Key == BackupSecrets.Fingerprint(own.HashKey);
        if (claim.Id == own.Id)
        {
            return hasKey || replacesData || own.TakesOver || !claim.HasTables ? claim : throw new SetupException(
                $"The privacy key in these secrets does not match the data in the database {own.Database}. Put the "
                + "original secrets back, or finish the restore that changed them. Nothing was changed.");
        }

        if (claim.Id is null && await database.ListTablesAsync("relname = 'outbox'") is [])
        {
            await RequireUsableAsync(database, claim, own);
            return claim;
        }

        if (claim.Id is null && own.PredatesClaims && await CanSignInAsync(administrator, own, cancellation))
        {
            return claim;
        }

        // The key alone is not enough, because a staging system gets it with a backup of production.
        return (hasKey || own.TakesOver) && await database.FindServicesAsync(own) is null
            ? claim
            : throw new SetupException(
                $"The database {own.Database} belongs to an installation with other secrets. {Advice} To continue "
                + "that shop instead, put its secrets back. If they are lost, stop its services and set "
                + $"{TakeOverName}={own.Database} once. Nothing was changed.");
    }

    public static Task WriteAsync(DatabaseSession database, InstallationIdentity own) => database.RunAsync(
        "comment on schema ingestion is "
        + ServiceDatabase.ToLiteral($"ecom:installation {own.Id} {BackupSecrets.Fingerprint(own.HashKey)}"));

    private static async Task<DatabaseClaim> ReadAsync(DatabaseSession database)
    {
        // Some providers install extensions with tables in every database.
        var hasTables = await database.ReadAsync<bool>("""
            select true from pg_stat_user_tables
            where not exists (
                select from pg_depend where classid = 'pg_class'::regclass and objid = relid and deptype = 'e')
            limit 1
            """);
        var comment = await database.ReadAsync<string>(
            "select obj_description(to_regnamespace('ingestion'), 'pg_namespace')");
        return comment?.Split(' ') is ["ecom:installation", var id, var key]
            ? new DatabaseClaim(id, key, hasTables)
            : new DatabaseClaim(null, null, hasTables);
    }

    // Ecom locks all other roles out of its database, which only the owner can do, and a restore replaces all of it.
    private static async Task RequireUsableAsync(
        DatabaseSession database, DatabaseClaim claim, InstallationIdentity own)
    {
        var isOwner = await database.ReadAsync<bool>(
            "select pg_has_role(datdba, 'usage') from pg_database where datname = current_database()");
        if (claim.HasTables || !isOwner)
        {
            var reason = claim.HasTables ? "has the tables of another program" : "belongs to another role";
            throw new SetupException($"The database {own.Database} {reason}. {Advice} Nothing was changed.");
        }
    }

    // One password is enough, because the others may be new or rotated.
    private static async Task<bool> CanSignInAsync(
        string administrator, InstallationIdentity own, CancellationToken cancellation)
    {
        foreach (var owner in own.Owners)
        {
            try
            {
                await using var connection =
                    new NpgsqlConnection($"{owner.GetConnectionString(administrator, own.Database)};Pooling=false");
                await connection.OpenAsync(cancellation);
                return true;
            }
            catch (PostgresException refused) when (!refused.IsTransient)
            {
                // PostgreSQL checks the password before the right to connect, which a copied database lacks.
                if (refused.SqlState == PostgresErrorCodes.InsufficientPrivilege)
                {
                    return true;
                }
            }
        }

        return false;
    }
}
