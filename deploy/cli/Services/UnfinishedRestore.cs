using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Services;

/// <summary>
/// Marks the phase in which a restore replaces the database, files, privacy key, Redis data and queues one by one.
/// </summary>
internal static class UnfinishedRestore
{
    private const string Marker = "unfinished-restore.json";

    public static void Begin(InstanceDirectory instance, string backup) => instance.Save(Marker, backup);

    public static void End(InstanceDirectory instance) => File.Delete(Path.Combine(instance.Root, Marker));

    /// <exception cref="SetupException">A restore was interrupted in that phase.</exception>
    public static void RequireNone(InstanceDirectory instance)
    {
        if (instance.Load<string>(Marker) is { } backup)
        {
            throw new SetupException(
                $"The restore of {backup} was interrupted, so the shop's data may be inconsistent. Run the same "
                + "./ecom restore again, with --replace.");
        }
    }
}
