using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>
/// The part of a migration that needs code. It is registered under the name that the migration inserts into
/// <c>pending_conversions</c>. It must be safe to repeat, also by two replicas at once.
/// </summary>
public interface IConversion
{
    Task ConvertAsync(CancellationToken cancellation);
}

/// <summary>Runs the pending conversions after the migrations, and before the rest of the service starts.</summary>
internal sealed class ConversionRunner(NpgsqlDataSource database, IServiceProvider services) : IHostedService
{
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        const string Pending = "select name from pending_conversions order by name";
        const string Done = "delete from pending_conversions where name = @name";

        foreach (var name in await database.QueryAsync<string>(Pending, null, cancellationToken))
        {
            if (services.GetKeyedService<IConversion>(name) is { } conversion)
            {
                await conversion.ConvertAsync(cancellationToken);
                await database.ExecuteAsync(Done, new { name }, cancellationToken);
            }
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
