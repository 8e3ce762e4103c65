using System.CommandLine;
using Ecom.Cli.Doctor;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Setup;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom doctor</c></summary>
internal static class DoctorCommand
{
    public static Command Create()
    {
        var json = new Option<bool>("--json") { Description = "Prints JSON instead of text." };
        var replicas = new Option<int>("--replicas")
        {
            Description = "The number of replicas of each service that PostgreSQL must serve.",
            DefaultValueFactory = _ => 1,
        };
        var command = new Command("doctor", "Checks PostgreSQL, Redis and RabbitMQ. Returns 1 if it finds an error.")
        {
            json, replicas,
        };
        command.SetAction(
            (parsed, cancellation) => RunAsync(parsed.GetValue(json), parsed.GetValue(replicas), cancellation));
        return command;
    }

    /// <summary>Checks the three servers. A server without an address gets a warning.</summary>
    public static async Task<Finding[]> CheckAsync(
        GivenAddresses servers, int replicas, CancellationToken cancellation, string? database = null)
    {
        database ??= DatabaseName.Find(servers.Postgres) ?? DatabaseName.Default;
        ServerReport postgres = new(PostgresServer.Name), redis = new(RedisServer.Name);
        ServerReport rabbitMq = new(RabbitMqServer.Name);
        await Task.WhenAll(
            CheckOneAsync(postgres, servers.Postgres, new PostgresDoctor(postgres, replicas, database).RunAsync),
            CheckOneAsync(redis, servers.Redis, new RedisDoctor(redis).RunAsync),
            CheckOneAsync(rabbitMq, servers.RabbitMq, new RabbitMqDoctor(rabbitMq).RunAsync));
        return [.. postgres.Findings, .. redis.Findings, .. rabbitMq.Findings];

        Task CheckOneAsync(ServerReport report, string? address, Func<string, CancellationToken, Task> check)
        {
            if (address is not null)
            {
                return check(address, cancellation);
            }

            report.Warn("connection", "The server has no address and was not checked.", $"Set {report.Variable}.");
            return Task.CompletedTask;
        }
    }

    private static async Task<int> RunAsync(bool json, int replicas, CancellationToken cancellation)
    {
        if (replicas < 1)
        {
            throw new SetupException("--replicas must be at least 1.");
        }

        var servers = FindServers();
        if (servers == new GivenAddresses())
        {
            throw new SetupException(
                "There are no servers to check. Set ECOM_POSTGRES, ECOM_REDIS and ECOM_RABBITMQ, or run ./ecom up.");
        }

        var findings = await CheckAsync(servers, replicas, cancellation, FindDatabase(servers.Postgres));
        Terminal.Show(findings, json, () => Print(findings));
        return findings.Any(finding => finding.Status == FindingStatus.Error) ? 1 : 0;
    }

    private static bool HasInstance() =>
        !Installation.IsRemote && Repository.Exists && Directory.Exists(Repository.MainInstance);

    private static string? FindDatabase(string? postgres) =>
        Installation.GetVariable("ECOM_SECRETS") is { } folder ? new SecretsFolder(folder).Database
        : HasInstance() ? InstallationIdentity.GetDatabase(new InstanceDirectory(Repository.MainInstance), postgres)
        : null;

    private static GivenAddresses FindServers()
    {
        if (!HasInstance())
        {
            return GivenAddresses.FromEnvironment(Installation.GetVariable);
        }

        var instance = new InstanceDirectory(Repository.MainInstance);
        var given = GivenAddresses.FromEnvironment(
            name => Installation.GetVariable(name) ?? SavedSettings.Load(instance).GetValueOrDefault(name));
        return new GivenAddresses
        {
            Postgres = given.Postgres
                ?? (IsOwn(PostgresServer.Name) ? new PostgresServer(instance, durable: true).ConnectionString : null),
            Redis = given.Redis
                ?? (IsOwn(RedisServer.Name) ? new RedisServer(instance, durable: true).Configuration : null),
            RabbitMq = given.RabbitMq
                ?? (IsOwn(RabbitMqServer.Name) ? $"{new RabbitMqServer(instance, management: false).Address}" : null),
        };

        bool IsOwn(string server) =>
            instance.Assigned.ContainsKey(server) && !ServerChoice.Given(instance).ContainsKey(server);
    }

    private static void Print(Finding[] findings)
    {
        foreach (var server in findings.GroupBy(finding => finding.Server))
        {
            AnsiConsole.MarkupLineInterpolated($"[bold]{server.Key}[/]");
            foreach (var finding in server)
            {
                AnsiConsole.Markup(finding.Status switch
                {
                    FindingStatus.Ok => "  [green]ok[/]       ",
                    FindingStatus.Warning => "  [yellow]warning[/]  ",
                    _ => "  [red]error[/]    ",
                });
                Terminal.Write($"{finding.Check}: {finding.Message}");
                if (finding.Fix is { } fix)
                {
                    Terminal.Write($"           {fix}");
                }
            }
        }

        Terminal.Write($"Errors: {Count(FindingStatus.Error)}. Warnings: {Count(FindingStatus.Warning)}.");

        int Count(FindingStatus status) => findings.Count(finding => finding.Status == status);
    }
}
