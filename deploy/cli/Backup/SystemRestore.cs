using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Cli.Backup;

/// <summary>Makes a shop again from its backup, on whatever servers, and starts the system.</summary>
internal sealed class SystemRestore(InstanceDirectory instance)
{
    private static readonly TimeSpan _poll = TimeSpan.FromSeconds(2);
    private readonly EcomSystem _system = new(instance);

    /// <summary>Returns when everything that the backup knows can be asked for.</summary>
    /// <exception cref="SetupException">
    /// The backup cannot be used, or a shop is in its way; then nothing was changed.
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
                    "The system runs. To stop it and put the backup in the place of its shop: --replace");
            }

            await _system.DownAsync(purge: false, report, cancellation);
        }

        var servers = await _system.StartServersAsync(options.Up, report, cancellation);
        using (await _system.LockAsync(report, cancellation))
        {
            await FillAsync(folder, backup, secrets, servers, options, report, cancellation);
        }

        await _system.UpAsync(options.Up, report, cancellation);
        await CatchUpAsync(report, cancellation);
        return backup;
    }

    private async Task FillAsync(
        string folder,
        BackupManifest backup,
        BackupSecrets? secrets,
        InfrastructureAddresses servers,
        RestoreOptions options,
        Action<string> report,
        CancellationToken cancellation)
    {
        await Leftovers.CheckAsync(servers, cancellation);
        var database = new RestoredDatabase(servers.Postgres, _system.Owners);
        var events = await database.CountEventsAsync(cancellation);
        if (events is not null && !options.Replace)
        {
            throw new SetupException(
                $"There is a shop on these servers already, with {events:N0} events. To put the backup in its place: "
                + "--replace. Nothing was changed.");
        }

        report(events is null
            ? $"the shop becomes what it was at {backup.TakenAt:u}"
            : $"the shop of {events:N0} events is replaced by what it was at {backup.TakenAt:u}");
        var messages = await database.FillAsync(folder, backup, report, cancellation);
        report($"{messages:N0} messages are sent again; services skip those they already have");

        // Up to here nothing of the instance has changed; from here on it takes a moment.
        UnfinishedRestore.Begin(instance, folder);
        report("switching to the restored shop");
        await database.TakeOverAsync(cancellation);
        InstanceFiles.Restore(
            Path.Combine(folder, BackupManifest.Files), instance, IsShopOf(backup) ? backup.TakenAt : null);
        secrets?.Restore(instance);
        await InstanceFiles.FlushAsync([instance.Root], cancellation);
        await Leftovers.DeleteAsync(servers, cancellation);
        UnfinishedRestore.End(instance);
    }

    private bool IsShopOf(BackupManifest backup) =>
        BackupSecrets.Fingerprint(instance.Secret(ServiceEnvironment.PrivacyKey)) == backup.PrivacyKey;

    // Null: the instance has the right key already, or the user does without.
    private async Task<BackupSecrets?> FindSecretsAsync(
        string folder, BackupManifest backup, RestoreOptions options, CancellationToken cancellation)
    {
        var path = options.Secrets ?? BackupSecrets.PathFor(folder);
        if (options.WithoutSecrets || IsShopOf(backup))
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

    // Messages first: they are part of what Redis is filled from.
    private async Task CatchUpAsync(Action<string> report, CancellationToken cancellation)
    {
        using var client = new SystemClient(instance);
        await new Backlog(client).DrainAsync(report, cancellation);
        foreach (var service in Rebuild.Comparable)
        {
            while (!IsWhole(await client.GetAsync(service, "/v1/generations", cancellation)))
            {
                var progress = HealthNotes.Of(await client.TryReadHealthAsync(service, cancellation)).Rebuild;
                report($"{service}: {progress ?? "waiting for its state in Redis"}");
                await Task.Delay(_poll, cancellation);
            }
        }

        await new Refills(client, _poll).WaitAsync(report, cancellation);
    }

    private static bool IsWhole(JsonNode? generations) => generations.Rows().Any(generation =>
        generation["state"]?.GetValue<string>() == "active" && generation["lostAt"] is null);
}
