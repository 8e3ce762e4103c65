using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Cli.Backup;

/// <summary>Restores a shop from a backup onto any servers and starts the system.</summary>
internal sealed class SystemRestore(InstanceDirectory instance)
{
    private static readonly TimeSpan _poll = TimeSpan.FromSeconds(2);
    private readonly EcomSystem _system = new(instance);

    /// <summary>Restores the backup and returns when all of its data can be queried.</summary>
    /// <exception cref="SetupException">
    /// The backup is unusable or a shop already exists. Nothing was changed.
    /// </exception>
    public async Task<BackupManifest> RunAsync(
        string folder, RestoreOptions options, Action<string> report, CancellationToken cancellation)
    {
        var backup = await BackupManifest.ReadAsync(folder, report, cancellation);
        var secrets = await FindSecretsAsync(folder, backup, options, cancellation);
        _system.Choose(options.Up);
        if (ServiceDefinition.All.Any(service => instance.Processes.Find(service.Name) is not null))
        {
            if (!options.Replace)
            {
                throw new SetupException(
                    "The system is running. Use --replace to stop it and replace its data with the backup.");
            }

            await _system.DownAsync(purge: false, report, cancellation);
        }

        var servers = await _system.StartServersAsync(options.Up, report, cancellation);
        using (await _system.LockAsync(report, cancellation))
        {
            await RestoreDataAsync(folder, backup, secrets, servers, options, report, cancellation);
        }

        await _system.UpAsync(options.Up, report, cancellation);
        await CatchUpAsync(report, cancellation);
        return backup;
    }

    private async Task RestoreDataAsync(
        string folder,
        BackupManifest backup,
        BackupSecrets? secrets,
        InfrastructureAddresses servers,
        RestoreOptions options,
        Action<string> report,
        CancellationToken cancellation)
    {
        await StaleState.CheckAsync(servers, cancellation);
        var database = new RestoredDatabase(servers.Postgres, _system.Owners);
        var events = await database.CountEventsAsync(cancellation);
        if (events is not null && !options.Replace)
        {
            throw new SetupException(
                $"There is a shop on these servers already, with {events:N0} events. To put the backup in its place: "
                + "--replace. Nothing was changed.");
        }

        report(events is null
            ? $"restoring the shop as of {backup.TakenAt:u}"
            : $"the shop of {events:N0} events is replaced by the backup from {backup.TakenAt:u}");
        var messages = await database.LoadAsync(folder, backup, report, cancellation);
        report($"{messages:N0} messages are sent again; services skip those they already have");

        // The instance is unchanged up to this point. The remaining steps are quick.
        UnfinishedRestore.Begin(instance, folder);
        report("switching to the restored shop");
        if (events is not null && IsSameShop(backup))
        {
            await database.KeepKeysAsync(instance, report, cancellation);
        }

        await database.ActivateAsync(cancellation);
        InstanceFiles.Restore(
            Path.Combine(folder, BackupManifest.Files), instance, IsSameShop(backup) ? backup.TakenAt : null);
        secrets?.Restore(instance);
        await InstanceFiles.FlushAsync([instance.Root], cancellation);
        await StaleState.DeleteAsync(servers, cancellation);
        UnfinishedRestore.End(instance);
    }

    private bool IsSameShop(BackupManifest backup) =>
        BackupSecrets.Fingerprint(instance.Secret(ServiceEnvironment.PrivacyKey)) == backup.PrivacyKey;

    // Returns null if the instance already has the right key or the user restores without secrets.
    private async Task<BackupSecrets?> FindSecretsAsync(
        string folder, BackupManifest backup, RestoreOptions options, CancellationToken cancellation)
    {
        var path = options.Secrets ?? BackupSecrets.GetPath(folder);
        if (options.WithoutSecrets || IsSameShop(backup))
        {
            return null;
        }

        return File.Exists(path)
            ? await BackupSecrets.ReadAsync(path, backup, cancellation)
            : throw new SetupException(
                $"The privacy key of the backup is neither here nor in {path}. Name its file: --secrets FILE. If it is "
                + "lost: --without-secrets. Then nobody is recognised by an e-mail address, card, phone or network "
                + "address from before, and customers who were erased may come back. Nothing was changed.");
    }

    // Drain the messages first, because the Redis rebuild depends on them.
    private async Task CatchUpAsync(Action<string> report, CancellationToken cancellation)
    {
        using var client = new SystemClient(instance);
        await new Backlog(client).DrainAsync(report, cancellation);
        foreach (var service in Rebuild.Comparable)
        {
            while (!IsRecovered(await client.GetAsync(service, "/v1/generations", cancellation)))
            {
                var progress = HealthNotes.From(await client.TryReadHealthAsync(service, cancellation)).Rebuild;
                report($"{service}: {progress ?? "waiting for its state in Redis"}");
                await Task.Delay(_poll, cancellation);
            }
        }

        await new RebuildWaiter(client, _poll).WaitAsync(report, cancellation);
    }

    private static bool IsRecovered(JsonNode? generations) => generations.Rows().Any(generation =>
        generation["state"]?.GetValue<string>() == "active" && generation["lostAt"] is null);
}
