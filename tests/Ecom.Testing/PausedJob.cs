using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Ecom.Testing;

/// <summary>Prevents a service from running a job by holding its lease, as another replica would.</summary>
public sealed class PausedJob
{
    private readonly NpgsqlDataSource _database;
    private readonly string _name;

    private PausedJob(NpgsqlDataSource database, string name) => (_database, _name) = (database, name);

    /// <summary>Takes over the lease of a job and makes the service notice immediately.</summary>
    public static async Task<PausedJob> BeginAsync(ServiceHost service, string name)
    {
        const string Sql = """
            insert into leases (name, owner, expires_at) values (@name, 'test', 'infinity')
            on conflict (name) do update set owner = excluded.owner, expires_at = excluded.expires_at
            """;

        var database = service.Services.GetRequiredService<NpgsqlDataSource>();
        await database.ExecuteAsync(Sql, new { name }, CancellationToken.None);
        await service.Services.GetRequiredService<Leases>().RenewAsync(LeasedJob.LeaseDuration);
        return new PausedJob(database, name);
    }

    /// <summary>Lets the service take the lease again.</summary>
    public Task EndAsync() =>
        _database.ExecuteAsync("delete from leases where name = @name", new { name = _name }, CancellationToken.None);
}
