using Ecom.Forecasting.Runs;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests run requests that arrive just as another run ends.</summary>
public sealed class RunRequestTests
{
    [Fact]
    public async Task A_request_succeeds_even_if_a_run_ends_at_the_same_moment()
    {
        const string EndImmediately = """
            create function end_runs() returns trigger language plpgsql as $$
            begin
                update forecast_runs set state = 'succeeded', finished_at = now() where state <> 'succeeded';
                return null;
            end $$;
            create trigger end_runs after insert on forecast_runs execute function end_runs();
            """;
        await using var shop = await RunningForecasting.StartAsync();
        var services = shop.Service.Services;
        await services.GetRequiredService<NpgsqlDataSource>()
            .ExecuteAsync(EndImmediately, null, CancellationToken.None);

        var run = await services.GetRequiredService<RunStore>().RequestRunAsync(CancellationToken.None);

        Assert.Equal(1, await shop.CountAsync($"forecast_runs where run_id = {run.RunId}"));
    }
}
